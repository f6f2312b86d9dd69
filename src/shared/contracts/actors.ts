/** The processes involved in a caption: one path from process to process, or several simultaneous paths. */

export interface Actors {
  readonly path?: readonly string[];
  readonly besides?: readonly (readonly string[])[];
}

/** More paths would be neither narrated nor drawn. */
const MAX_PATHS = 20;

export const actorPathsOf = ({ path, besides = [] }: Actors): readonly (readonly string[])[] =>
  path === undefined ? besides : [path, ...besides];

/** Removes duplicate paths, and keeps at most `MAX_PATHS`. */
export function actorsFromPaths(paths: readonly (readonly string[])[]): Actors {
  const [path, ...besides] = new Map(paths.map((steps) => [steps.join(" "), steps])).values();
  return { ...(path && { path }), ...(besides.length > 0 && { besides: besides.slice(0, MAX_PATHS - 1) }) };
}

/** An API server's notification to a process that watches an object. */
export interface WatchView {
  /** The API server and the notified process, as `host/name`. */
  readonly from: string;
  readonly to: string;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly kind: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly name: string;
}

interface Watches {
  readonly watch?: WatchView;
  readonly otherWatches?: readonly WatchView[];
}

export const watchesOf = ({ watch, otherWatches = [] }: Watches): readonly WatchView[] =>
  watch === undefined ? otherWatches : [watch, ...otherWatches];

/** Keeps the first watch event of each process that begins one of the paths. */
export function watchesFor(actors: Actors, watches: readonly WatchView[]): Watches {
  const ids = new Set(actorPathsOf(actors).map(([first]) => first));
  const [watch, ...otherWatches] = [...ids].flatMap((id) => watches.find(({ to }) => to === id) ?? []);
  return { ...(watch && { watch }), ...(otherWatches.length > 0 && { otherWatches }) };
}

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

/** The processes involved in a caption: one path from process to process, or several simultaneous paths. */

export interface Hands {
  readonly path?: readonly string[];
  readonly besides?: readonly (readonly string[])[];
}

/** More paths would be neither narrated nor drawn. */
const MOST = 20;

export const handsOf = ({ path, besides = [] }: Hands): readonly (readonly string[])[] =>
  path === undefined ? besides : [path, ...besides];

/** Removes duplicate paths, and keeps at most `MAX_PATHS`. */
export function handsIn(ways: readonly (readonly string[])[]): Hands {
  const [path, ...besides] = new Map(ways.map((way) => [way.join(" "), way])).values();
  return { ...(path && { path }), ...(besides.length > 0 && { besides: besides.slice(0, MOST - 1) }) };
}

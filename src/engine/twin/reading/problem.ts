/** A file that could not be read, with a message for the user. */
export interface ReadProblem {
  readonly path: string;
  /** 1-based; undefined if lines do not apply. */
  readonly line?: number;
  readonly what: string;
}

export class UnreadableError extends Error {
  readonly line: number | undefined;

  constructor(what: string, line?: number) {
    super(what);
    this.line = line;
  }
}

/** Formats a problem as `pods.json, line 12: …`. */
export const formatReadProblem = ({ path, line, what }: ReadProblem): string =>
  `${path}${line === undefined ? "" : `, line ${line}`}: ${what}`;

/** Converts any error, including disk, permission and size errors. */
export function problemOf(path: string, error: unknown): ReadProblem {
  const what = error instanceof Error ? error.message : String(error);
  if (!(error instanceof UnreadableError)) return { path, what: `this file cannot be read: ${what}` };
  return error.line === undefined ? { path, what } : { path, line: error.line, what };
}

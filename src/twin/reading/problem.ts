/** A file that could not be read, with a message for the user. */
export interface Problem {
  readonly path: string;
  /** 1-based; undefined if lines do not apply. */
  readonly line?: number;
  readonly what: string;
}

export class Unreadable extends Error {
  readonly line: number | undefined;

  constructor(what: string, line?: number) {
    super(what);
    this.line = line;
  }
}

/** `pods.json, line 12: …` */
export const told = ({ path, line, what }: Problem): string =>
  `${path}${line === undefined ? "" : `, line ${line}`}: ${what}`;

/** Converts any error, including disk, permission and size errors. */
export function problemOf(path: string, error: unknown): Problem {
  const what = error instanceof Error ? error.message : String(error);
  if (!(error instanceof Unreadable)) return { path, what: `this file cannot be read: ${what}` };
  return error.line === undefined ? { path, what } : { path, line: error.line, what };
}

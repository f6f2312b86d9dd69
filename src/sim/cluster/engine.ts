import id from "virtual:engine";

/** Which build of the simulation this is; another one may live a history differently. */
export const ENGINE: string = id;

/** The version of a history; `parseHistory` brings older ones up to it. Raised only when its shape changes. */
export const HISTORY_VERSION = 3;

/** Another build lived this history, and left nothing by which to tell whether it goes the same way here. */
export const isUncomparable = (history: {
  readonly engine: string;
  readonly checkpoints: readonly { readonly seen?: string }[];
}): boolean => history.engine !== ENGINE && history.checkpoints.every(({ seen }) => seen === undefined);

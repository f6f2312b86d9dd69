import id from "virtual:engine";

/** Which build of the simulation this is; another one may live a history differently. */
export const ENGINE: string = id;

/** The version of a history; `parseHistory` brings older ones up to it. Raised only when its shape changes. */
export const HISTORY_VERSION = 3;

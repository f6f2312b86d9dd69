import id from "virtual:engine";

/** The id of this simulation build. Another build may replay a history differently. */
export const ENGINE: string = id;

/** The history format's version, raised only when its shape changes. `parseHistory` migrates older ones. */
export const HISTORY_VERSION = 3;

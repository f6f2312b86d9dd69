/** The meanings of a line. `arrow.css` has their strokes, and the legend lists them in this order. */

export const LINE_MEANINGS = [
  "idle",
  "request",
  "watch",
  "response",
  "owns",
  "refers",
  "mounts",
  "former",
] as const;

export type LineMeaning = (typeof LINE_MEANINGS)[number];

/** `done` and `ahead` are the earlier and later arrows of a path, of which one is `current`. */
export type LineState = "ok" | "current" | "done" | "ahead" | "failed";

/** A `bar` ends a reference that carries no requests. */
export type LineEnd = "head" | "open" | "cross" | "bar" | "none";

export const LINE_ENDS: Readonly<Record<LineMeaning, LineEnd>> = {
  idle: "none",
  request: "head",
  watch: "head",
  response: "open",
  owns: "head",
  refers: "head",
  mounts: "none",
  former: "none",
};

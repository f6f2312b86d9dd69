import type { ApiObject } from "../types";

/** Warns on creation that the simulation stores this kind but does not act on it; `why` ends the sentence. */
export const storedOnly =
  (why: string) =>
  (obj: ApiObject, prev: ApiObject | undefined): string[] =>
    prev === undefined ? [`the simulation stores this ${obj.kind}, but ${why}`] : [];

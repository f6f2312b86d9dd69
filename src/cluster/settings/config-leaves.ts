import { isRecord } from "../../shared/data/record";

export type ConfigLeaf = readonly [path: string, value: unknown];

/** Flattens a configuration to dotted paths. A list is one leaf. */
export const configLeaves = (value: unknown, path = ""): readonly ConfigLeaf[] =>
  isRecord(value)
    ? Object.entries(value).flatMap(([key, child]) =>
        configLeaves(child, path === "" ? key : `${path}.${key}`),
      )
    : [[path, value]];

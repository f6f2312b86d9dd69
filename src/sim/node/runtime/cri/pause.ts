import { FNV_START, mixText } from "../../../../shared/encoding/hash";

/** The number of a sandbox's process on its machine. It follows from the id, far from those that are counted. */
export const pausePid = (sandboxId: string): number =>
  1_000_000 + ((mixText(FNV_START, sandboxId) >>> 0) % 3_000_000);

import { FNV_START, mixText } from "../../../../shared/encoding/hash";

/** Derives the pause process's PID from the sandbox ID, outside the range of sequential PIDs. */
export const pausePid = (sandboxId: string): number =>
  1_000_000 + ((mixText(FNV_START, sandboxId) >>> 0) % 3_000_000);

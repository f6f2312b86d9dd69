import type { Host } from "../../../../machine/kernel/host";
import type { ProgramResponse, ProgramRequest } from "./behaviour";
import type { Call } from "./call";

/** A network plugin's per-node proxy, which may respond in place of a pod. */
export const httpGuards = new WeakMap<
  Host,
  (request: ProgramRequest, call: Call) => ProgramResponse | undefined
>();

/** The informers and queues of a process, for those who look inside. No component reads them. */
import type { ResourceDefinition } from "../api/resource";
import type { ApiObject } from "../api/types";
import type { Process } from "../kernel/process";
import type { Micros } from "../kernel/time";
import type { ReflectorOptions } from "./reflector";
import type { WatchChange } from "./sync-round";

export interface WatchedInformer {
  readonly def: ResourceDefinition;
  readonly options: ReflectorOptions;
  readonly resourceVersion: string;
  get(key: string): ApiObject | undefined;
}

interface WatchedQueue {
  readonly loop: string;
  readonly length: number;
  delayed(): readonly { readonly key: string; readonly readyAt: Micros }[];
  numRequeues(key: string): number;
}

export interface Watched {
  readonly informers: Set<WatchedInformer>;
  readonly queues: WatchedQueue[];
  /** What an informer tells its handlers at this moment. */
  change: WatchChange | undefined;
}

const all = new WeakMap<Process, Watched>();

/** undefined where no rounds are noted. */
export function watchedIn(process: Process): Watched | undefined {
  if (process.kernel.rounds && !all.has(process))
    all.set(process, { informers: new Set(), queues: [], change: undefined });
  return all.get(process);
}

/** Exposes a process's informers and queues to the inside view. Components never read this. */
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
  /** The change that an informer is currently dispatching to its handlers. */
  change: WatchChange | undefined;
}

const all = new WeakMap<Process, Watched>();

/** Returns undefined if rounds are not recorded. */
export function watchedIn(process: Process): Watched | undefined {
  if (process.kernel.rounds && !all.has(process))
    all.set(process, { informers: new Set(), queues: [], change: undefined });
  return all.get(process);
}

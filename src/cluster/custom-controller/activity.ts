/** Records what users' controllers do, for the page and the fault tests. */
import type { ControllerCall, ControllerProblem } from "../../shared/contracts/controller";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Kernel } from "../../machine/kernel/kernel";
import type { Process } from "../../machine/kernel/process";
import type { Round } from "../../machine/kernel/round";
import type { Micros } from "../../machine/kernel/time";

/** One attempt of one container. */
export interface ControllerInstance {
  readonly process: Process;
  /** `namespace/name`. */
  readonly pod: string;
  /** `namespace/name` of the pod's Deployment, or else of the pod. */
  readonly workload: string;
  readonly source: string;
  readonly startedAt: Micros;
  /** The watched kinds, `watch.for` first. Empty until their caches have synced. */
  kinds: readonly string[];
  /** The problem that ended the container, or else the newest throw whose key has not succeeded since. */
  problem: ControllerProblem | undefined;
  /** The newest lines of `console`. */
  readonly output: { readonly at: Micros; readonly line: number | undefined; readonly text: string }[];
}

export interface RecordedCall extends ControllerCall {
  /** The objects that were read, or the response of a write. */
  readonly objects: readonly ApiObject[];
}

/** One call of `reconcile`. */
export interface Reconcile {
  readonly instance: ControllerInstance;
  /** `namespace/name`, or a name. */
  readonly key: string;
  readonly at: Micros;
  /** The number of cached objects of each watched kind at the start. */
  readonly cached: readonly { readonly kind: string; readonly count: number }[];
  /** In call order. A pending entry is replaced when its response arrives. */
  readonly calls: RecordedCall[];
  /** Undefined while in progress, and forever if the process was killed first. */
  endedAt: Micros | undefined;
  problem: ControllerProblem | undefined;
  requeueAfter: Micros | undefined;
}

export interface ControllerActivity {
  /** The running instances and the newest ended ones, oldest first. */
  readonly instances: ControllerInstance[];
  /** The reconcile of each `SyncRound`, if the kernel records rounds. */
  readonly byRound: WeakMap<Round, Reconcile>;
  /** Called when a reconcile starts. The record fills as it runs. */
  readonly observers: Set<(reconcile: Reconcile) => void>;
}

const activities = new WeakMap<Kernel, ControllerActivity>();

export function controllerActivityOf(kernel: Kernel): ControllerActivity {
  const activity = activities.get(kernel) ?? { instances: [], byRound: new WeakMap(), observers: new Set() };
  activities.set(kernel, activity);
  return activity;
}

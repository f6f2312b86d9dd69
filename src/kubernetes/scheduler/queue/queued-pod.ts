import type { Pod } from "../../api/types";
import type { KernelEvent } from "../../../machine/kernel/event-queue";
import type { Micros } from "../../../machine/kernel/time";
import type { Sortable } from "../plugins/priority-sort";

/** A pod in the scheduling queue (upstream `framework.QueuedPodInfo`). */
export interface QueuedPod extends Sortable {
  /** `namespace/name`. */
  readonly key: string;
  pod: Pod;
  priority: number;
  timestamp: Micros;
  sequence: number;
  /** The number of scheduling attempts. */
  attempts: number;
  /** The number of unschedulable attempts, and of consecutive errors. */
  unschedulableCount: number;
  errorCount: number;
  readonly firstSeen: Micros;
  /** Plugins that rejected the last attempt. Only their events requeue the pod. */
  rejectedBy: ReadonlySet<string>;
  /** The plugin that keeps it out of the queue, or "". */
  gatedBy: string;
  /** The backoff expiry, or 0. */
  backoffUntil: Micros;
  /** The event that requeued the pod, recorded as the cause of the next attempt. */
  context: KernelEvent;
}

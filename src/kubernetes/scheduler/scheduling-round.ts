/** Records one scheduling attempt for the inside view. */
import type { Process } from "../../machine/kernel/process";
import { Round } from "../../machine/kernel/round";
import type { Decision } from "./decision";
import type { Diagnosis } from "./diagnosis";
import type { Rejection } from "./framework/plugin";
import type { NodeInfo } from "./node-info";
import type { PodInfo } from "./pod-info";
import type { QueuedKeys, SchedulingQueue } from "./queue/scheduling-queue";

/** A rejected node's state at filter time. */
export interface DroppedNode extends Pick<
  NodeInfo,
  "name" | "hardTaints" | "allocatable" | "usedCpu" | "usedMemory"
> {
  readonly rejection: Rejection;
}

const MAX_NODES = 32;

export class SchedulingRound extends Round {
  readonly pod: PodInfo;
  readonly decision: Decision;
  /** The pods still queued. */
  readonly queued: QueuedKeys;
  /** The first few rejected nodes. */
  readonly dropped: readonly DroppedNode[];
  /** The rejection and count of the nodes that were not evaluated. */
  readonly others: { readonly rejection: Rejection; readonly count: number } | undefined;
  /** Why the binding failed. */
  error = "";

  constructor(process: Process, pod: PodInfo, decision: Decision, diagnosis: Diagnosis, queued: QueuedKeys) {
    super(process, "", pod.key);
    const { rejected, others, nodes } = diagnosis;
    this.pod = pod;
    this.decision = decision;
    this.queued = queued;
    this.others = others && { rejection: others, count: nodes - rejected.length - decision.feasible };
    this.dropped = rejected.slice(0, MAX_NODES).map(({ node, rejection }) => {
      const { name, hardTaints, allocatable, usedCpu, usedMemory } = node;
      return { name, hardTaints, allocatable, usedCpu, usedMemory, rejection };
    });
  }
}

/** Each scheduler's queue, for observers only. */
export const schedulingQueues = new WeakMap<Process, SchedulingQueue>();

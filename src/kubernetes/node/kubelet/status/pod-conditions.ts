import { findCondition } from "../../../api/objects/meta";
import { couldRestartAll } from "../../../api/objects/restarts";
import type { ContainerStatus, Pod, PodCondition, PodStatus } from "../../../api/types";
import { isSidecar } from "../pods/pod-kind";
import { ALL_RESTARTING } from "../pods/restart-all";
import type { Phase } from "./pod-phase";
import type { ResizeConditions } from "../resize/resize-manager";

export interface ConditionInput {
  readonly pod: Pod;
  readonly phase: Phase;
  readonly containers: readonly ContainerStatus[];
  readonly initContainers: readonly ContainerStatus[];
  /** Undefined if the pod was never resized. */
  readonly resize: ResizeConditions | undefined;
  /** The sandbox and its network are ready. */
  readonly sandboxReady: boolean;
  /** A restart of all containers is in progress. */
  readonly restartsAll: boolean;
  /** The timestamp for any transition. */
  readonly now: string;
}

type Made = Pick<PodCondition, "status"> & { reason?: string; message?: string };

const TRUE: Made = { status: "True" };

/** Conditions owned by the kubelet (`pkg/kubelet/types/pod_status.go`). */
export const OWN_CONDITIONS: ReadonlySet<string> = new Set([
  "PodScheduled",
  "PodReadyToStartContainers",
  "Initialized",
  "ContainersReady",
  "Ready",
  "PodResizePending",
  "PodResizeInProgress",
  ALL_RESTARTING,
]);

/**
 * A pod's conditions: those of other writers, then the kubelet's in upstream order
 * (`pkg/kubelet/status/generate.go`). Returns the same array if nothing changed.
 */
export function podConditions(before: readonly PodCondition[], input: ConditionInput): PodCondition[] {
  const { pod, phase, resize, sandboxReady } = input;
  const ready = containersReady(input);
  const list = (pod.status.conditions ?? []).filter(({ type }) => !OWN_CONDITIONS.has(type));
  const disruption = findCondition(before, "DisruptionTarget");
  if (disruption !== undefined && !list.some((c) => c.type === disruption.type)) list.push(disruption);
  if (phase !== "Succeeded" && phase !== "Failed") {
    for (const condition of [resize?.pending, resize?.inProgress]) if (condition) list.push(condition);
  }
  const add = (type: string, made: Made): void => void list.push(conditionOf(type, made, before, input));
  add("PodReadyToStartContainers", { status: sandboxReady ? "True" : "False" });
  add("Initialized", initialized(input));
  add("Ready", podReady(input, ready));
  add("ContainersReady", ready);
  add("PodScheduled", TRUE);
  if (couldRestartAll(pod.spec)) add(ALL_RESTARTING, allRestarting(input));
  const same = list.length === before.length && list.every((condition, i) => condition === before[i]);
  return same ? (before as PodCondition[]) : list;
}

/** The status once the sandbox and network are ready. Reported immediately, before images are pulled. */
export function withSandbox(pod: Pod, status: PodStatus, now: string): PodStatus {
  const before = status.conditions ?? [];
  const ready = conditionOf("PodReadyToStartContainers", TRUE, before, { pod, now });
  return { ...status, conditions: before.map((it) => (it.type === ready.type ? ready : it)) };
}

/** Reuses the old condition if unchanged. The transition time changes only with the status. */
function conditionOf(
  type: string,
  made: Made,
  before: readonly PodCondition[],
  { pod, now }: Pick<ConditionInput, "pod" | "now">,
): PodCondition {
  const old = findCondition(before, type);
  const { generation } = pod.metadata;
  const sameStatus = old?.status === made.status;
  const same = sameStatus && old.reason === made.reason && old.message === made.message;
  if (same && old.observedGeneration === generation) return old;
  const lastTransitionTime = sameStatus ? (old.lastTransitionTime ?? now) : now;
  const condition: PodCondition = { type, ...made, lastTransitionTime };
  if (generation !== undefined) condition.observedGeneration = generation;
  return condition;
}

function initialized({ pod, phase, initContainers }: ConditionInput): Made {
  if (phase === "Succeeded") return { status: "True", reason: "PodCompleted" };
  const missing: string[] = [];
  for (const container of pod.spec.initContainers ?? []) {
    const status = initContainers.find((s) => s.name === container.name);
    const done = isSidecar(container) ? status?.started === true : status?.state?.terminated?.exitCode === 0;
    if (!done) missing.push(container.name);
  }
  if (missing.length === 0) return TRUE;
  const message = `containers with incomplete status: [${missing.join(" ")}]`;
  return { status: "False", reason: "ContainersNotInitialized", message };
}

function containersReady({ pod, phase, containers, initContainers }: ConditionInput): Made {
  if (phase === "Succeeded") return { status: "False", reason: "PodCompleted" };
  if (phase === "Failed") return { status: "False", reason: "PodFailed" };
  let unknown: string[] | undefined;
  let unready: string[] | undefined;
  const check = (name: string, statuses: readonly ContainerStatus[]): void => {
    const status = statuses.find((s) => s.name === name);
    if (status === undefined) (unknown ??= []).push(name);
    else if (!status.ready) (unready ??= []).push(name);
  };
  for (const c of pod.spec.initContainers ?? []) if (isSidecar(c)) check(c.name, initContainers);
  for (const c of pod.spec.containers) check(c.name, containers);
  if (unknown === undefined && unready === undefined) return TRUE;
  const parts: string[] = [];
  if (unknown !== undefined) parts.push(`containers with unknown status: [${unknown.join(" ")}]`);
  if (unready !== undefined) parts.push(`containers with unready status: [${unready.join(" ")}]`);
  return { status: "False", reason: "ContainersNotReady", message: parts.join(", ") };
}

function allRestarting({ phase, restartsAll }: ConditionInput): Made {
  if (phase === "Succeeded") return { status: "False", reason: "PodCompleted" };
  if (phase === "Failed") return { status: "False", reason: "PodFailed" };
  if (!restartsAll) return { status: "False" };
  const message = "container exited with restart policy rule";
  return { status: "True", reason: "RestartAllContainersStarted", message };
}

function podReady({ pod }: ConditionInput, ready: Made): Made {
  if (ready.status !== "True") return ready;
  const gates = pod.spec.readinessGates;
  if (gates === undefined) return ready;
  const messages: string[] = [];
  for (const { conditionType } of gates) {
    const condition = findCondition(pod.status.conditions, conditionType);
    if (condition === undefined) {
      messages.push(`corresponding condition of pod readiness gate "${conditionType}" does not exist.`);
    } else if (condition.status !== "True") {
      messages.push(
        `the status of pod readiness gate "${conditionType}" is not "True", but ${condition.status}`,
      );
    }
  }
  if (messages.length === 0) return ready;
  return { status: "False", reason: "ReadinessGatesNotReady", message: messages.join(", ") };
}

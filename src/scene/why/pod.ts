import { USER_CONTROLLER } from "../../shared/contracts/components";
import { deepEqual } from "../../shared/data/deep-equal";
import { at } from "../../shared/data/record";
import { isPullError } from "../../shared/kubernetes/image-errors";
import { findKind } from "../../kubernetes/api/registry";
import {
  conditionHolds,
  controllerOf,
  findCondition,
  isControlledBy,
  isPodReady,
} from "../../kubernetes/api/objects/meta";
import type { Deployment, Node, Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { kubeletTerminationCause, shortRuntimeMessage } from "../captions/object-caption";
import { newestEvent } from "../inspection/events";
import { isNodeReady } from "../gap/wait";
import { policyNarrationOf } from "../narration/lazy-policy-narration";
import {
  allContainerStatuses,
  containerProblems,
  ofContainer,
  partialCompletion,
  type ContainerProblem,
} from "../../cluster/diagnosis/pod";
import { kubeletOf } from "../../cluster/observation/kubelet-view";
import { podTimers } from "../views/pod-timers";
import type { Source } from "../source";
import { subjectOf } from "../source";
import type { TimerView } from "../model/timers";
import { unavailableNodes } from "./failures";
import { faultReasons } from "./faults";
import { refusedRequests } from "./permissions";
import { fatalProbeReasons, unreadyProbeReason } from "./probes";
import { suppliedDefault } from "./resource-policies";
import { orderedWaitOf } from "../../cluster/diagnosis/ordered-wait";
import { isKind } from "../objects/stored";
import { because, type Reason, type ReasonKey, type Why } from "./reasons";
import { ofController } from "../narration/obstacles";
import { obstacleReasons } from "./component-reasons";
import { hostProblems } from "./cluster-health";
import { decisionOn, schedulingReasons, verdictsOf, type SchedulingContext } from "./scheduling";
import { volumeProblems } from "./volume";
import { isMirror } from "../views/machine-part";
import { isUnknownImage } from "../../cluster/diagnosis/container-failures";
import { failuresOf } from "../../cluster/observation/failures";
import { memoryLimitOf } from "../../cluster/diagnosis/container-exit";
import { evidenceOf, refusedDirectoryOf } from "../../cluster/observation/evidence";
import { containersBetweenCrashes } from "../../cluster/observation/crash-loops";

/** A pod and the data needed to diagnose it. */
interface PodContext extends SchedulingContext {
  readonly node: Node | undefined;
  readonly timers: readonly TimerView[];
}

const NO_POLICIES = { reasons: [], policies: [] } as const;

const WAITS_FOR_NODE: ReadonlySet<ReasonKey | undefined> = new Set([
  "tolerates",
  "tolerates-unready",
  "unready",
] as const);

/** These say more than the scheduler's own message, which `podProblemsOf` lists first for programs. */
const isSpecific = ({ key }: Reason): boolean =>
  key === "needs-label" || key === "managed-masters" || key === "volume-pinned";

export function whyPod(source: Source, pod: Pod): Why {
  const context = contextOf(source, pod);
  const problems = recordedProblems(context);
  const policyModule = policyNarrationOf(source.cluster);
  const stopped = policyModule?.whyStopped(source, pod) ?? NO_POLICIES;
  const guards = policyModule?.guardsOf(source, pod) ?? NO_POLICIES;
  const generic = problems.findIndex(({ key }) => key === "fits-nowhere");
  const rest =
    generic < 0
      ? []
      : problems.slice(generic).toSorted((a, b) => Number(isSpecific(b)) - Number(isSpecific(a)));
  const found = [
    ...problems.slice(0, problems.length - rest.length),
    ...rest,
    ...stopped.reasons,
    ...refusedRequests(source, [pod]),
    ...orderReasons(context),
  ];
  return {
    time: source.time,
    really: actualProblems(source, pod),
    reasons: found.length > 0 ? found : [ownershipReason(context), ...guards.reasons],
    // While the pod waits for its node, the node's captions give the cause.
    from: [
      ...(WAITS_FOR_NODE.has(problems[0]?.key) ? [pod.spec.nodeName ?? ""] : []),
      ...(problems.length === 0 ? stopped.policies : []),
      pod.metadata.uid,
    ],
    verdicts: verdictsOf(context),
    policies: [...new Set([...stopped.policies, ...guards.policies])],
  };
}

/** Both lists are empty for a healthy pod. */
export const podProblemsOf = (source: Source, pod: Pod): Pick<Why, "really" | "reasons"> => ({
  really: actualProblems(source, pod),
  reasons: recordedProblems(contextOf(source, pod)),
});

function actualProblems(source: Source, pod: Pod): readonly Reason[] {
  const { metadata, status } = pod;
  const { nodeName } = pod.spec;
  if (nodeName === undefined)
    return findCondition(status.conditions, "PodScheduled")?.reason === "Unschedulable"
      ? unavailableNodes(source)
      : [];
  if (status.phase === "Succeeded") return [];
  const pulls = containerProblems(pod).some(({ reason }) => isPullError(reason));
  return [
    ...hostProblems(source, nodeName),
    ...faultReasons(source, ["process-frozen"], (target) =>
      target.startsWith(`${nodeName}/${metadata.name}/`),
    ),
    ...faultReasons(source, ["registry-outage"], () => pulls),
    ...faultReasons(source, ["disk-full"], (target) => target === nodeName && status.reason === "Evicted"),
  ];
}

const reportsNotReady = (node: Node): boolean =>
  findCondition(node.status.conditions, "Ready")?.status === "False";

function contextOf(source: Source, pod: Pod): PodContext {
  const host = pod.spec.nodeName ?? "";
  const node = source.get(`nodes/${host}`) as Node | undefined;
  return {
    source,
    pod,
    node,
    decision: decisionOn(source, pod),
    timers: podTimers(source.cluster, pod, node, source.standing && kubeletOf(source.cluster, pod)),
  };
}

function recordedProblems(context: PodContext): readonly Reason[] {
  const { pod } = context;
  if (kubeletTerminationCause(pod))
    return [because("ended-by-kubelet", { message: pod.status.message ?? "" })];
  if (pod.status.phase === "Succeeded") return [because("done", {})];
  const found = [
    ...volumeProblems(context.source, pod),
    ...(pod.spec.nodeName ? [] : schedulingReasons(context)),
    ...terminationReasons(context),
    ...nodeReasons(context),
    ...failed(pod),
    ...(pod.status.reason === "Evicted"
      ? []
      : containerProblems(pod).flatMap((one) => containerReasons(context, one))),
  ];
  if (found.length > 0) return found;
  const { source } = context;
  const exits = containersBetweenCrashes(source.cluster, pod, source.time).flatMap((container) =>
    previousExit(context, container),
  );
  const unreadiness = isPodReady(pod) ? [] : unready(context);
  // A startup probe both kills a container and keeps it unready.
  return [...exits, ...unreadiness.filter((one) => !deepEqual(one, exits[0]))];
}

/** Set for the pod of a StatefulSet whose deletion or update waits for another. */
function orderReasons({ source, pod }: PodContext): Reason[] {
  const set = source.get(subjectOf("StatefulSet", pod.metadata.namespace, controllerOf(pod)?.name ?? ""));
  if (!isKind(set, "StatefulSet") || !isControlledBy(pod, set)) return [];
  const wait = orderedWaitOf(
    set,
    source.pods().filter((one) => isControlledBy(one, set)),
  );
  return wait?.pod === pod.metadata.name ? [because("ordered-wait", wait)] : [];
}

const secondsLeft = ({ source }: PodContext, timer: TimerView | undefined): number =>
  timer === undefined ? 0 : Math.max(0, Math.ceil((timer.end - source.time) / SECOND));

const timerNamed = ({ timers }: PodContext, name: string, container?: string): TimerView | undefined =>
  timers.find((timer) => timer.name === name && timer.container === container);

function terminationReasons(context: PodContext): Reason[] {
  const { pod, node } = context;
  if (pod.metadata.deletionTimestamp === undefined) return [];
  if (node !== undefined && !isNodeReady(node))
    return [
      because(reportsNotReady(node) ? "ending-unready" : "ending-unheard", { host: node.metadata.name }),
    ];
  if (isMirror(pod)) return [because("mirror-deleted", { host: pod.spec.nodeName ?? "" })];
  return [
    because("ending", { seconds: secondsLeft(context, timerNamed(context, "termination grace period")) }),
  ];
}

/** Reasons for a pod whose node is unreachable or not ready. */
function nodeReasons(context: PodContext): Reason[] {
  const { pod, node } = context;
  if (node === undefined || isNodeReady(node) || pod.metadata.deletionTimestamp !== undefined) return [];
  const host = node.metadata.name;
  const toleration = timerNamed(context, "toleration");
  const stalled = toleration ? obstacleReasons(context.source, ofController("taint-eviction")) : [];
  if (toleration !== undefined && stalled.length === 0)
    return [
      because(reportsNotReady(node) ? "tolerates-unready" : "tolerates", {
        host,
        seconds: secondsLeft(context, toleration),
      }),
    ];
  const since = findCondition(node.status.conditions, "Ready")?.message ?? "";
  return [because("unready", { host, message: since }), ...stalled];
}

function failed({ status }: Pod): Reason[] {
  if (status.phase !== "Failed") return [];
  return [because("failed", { reason: status.reason ?? "", message: status.message ?? "" })];
}

function containerReasons(context: PodContext, problem: ContainerProblem): Reason[] {
  const { cause, container, image, reason, message } = problem;
  if (cause === "crash") return crash(context, problem);
  const named = ofContainer(context.pod, container);
  if (!isPullError(reason))
    return [because("cannot-start", { reason, message: shortRuntimeMessage(message), ...named })];
  const seconds = secondsLeft(context, timerNamed(context, "image pull back-off", container));
  return isUnknownImage(failuresOf(context.source, context.pod), message)
    ? [because("no-image", { image, seconds, ...named })]
    : [because("image-fails", { image, message, seconds, ...named })];
}

/** Explains the previous run of a container that is running again. */
function previousExit(context: PodContext, container: string): Reason[] {
  const { source, pod } = context;
  const kills = fatalProbeReasons(source, pod, container);
  const status = allContainerStatuses(pod).find(({ name }) => name === container);
  if (kills.length > 0 || !status) return kills;
  const { exitCode, reason = "" } = status.lastState?.terminated ?? {};
  const isInit = pod.status.initContainerStatuses?.includes(status) === true;
  return crash(context, { container, isInit, restarts: status.restartCount - 1, exitCode, reason });
}

type Exit = Pick<ContainerProblem, "container" | "isInit" | "restarts" | "exitCode" | "reason">;

function crash(context: PodContext, { container, isInit, restarts, exitCode = 0, reason }: Exit): Reason[] {
  const { source, pod } = context;
  const named = ofContainer(pod, container);
  const crashes = because("crashes", {
    times: restarts + 1,
    code: exitCode,
    ended: reason,
    seconds: secondsLeft(context, timerNamed(context, "crash-loop back-off", container)),
    ...(isInit ? { initContainer: container } : named),
  });
  const kills = fatalProbeReasons(source, pod, container);
  // A program that obeys the kubelet's signal exits with 0, but has not ended by itself.
  if (kills[0]) return exitCode === 0 ? kills : [kills[0], crashes];
  const text = lastLogLine(context, container, restarts);
  return [
    ...refusedDataDirectory(context, container),
    crashes,
    ...(reason === "OOMKilled" ? memoryLimit(context, container) : []),
    ...(text === "" ? [] : [because("last-words", { text, ...named })]),
  ];
}

function memoryLimit({ source, pod }: PodContext, container: string): Reason[] {
  const supplied = suppliedDefault(source, pod, { field: "limit", resource: "memory" }, container);
  const limit = memoryLimitOf(pod, container);
  return supplied.length > 0 || limit === undefined ? supplied : [because("memory-limit", limit)];
}

/** Set if the container's last finished run ended because its data directory holds lost+found. */
function refusedDataDirectory({ source, pod }: PodContext, container: string): Reason[] {
  const refused = refusedDirectoryOf(source.cluster, pod, container, source.time);
  return refused ? [because("lost-found", { ...refused, ...ofContainer(pod, container) })] : [];
}

/** Logs exist only for the present. */
const lastLogLine = ({ source, pod }: PodContext, name: string, run: number): string =>
  source.standing ? evidenceOf(source.cluster).lastLogLine(pod, name, run) : "";

/** Reports a running init container. Its log often shows the dependency that it is waiting for. */
function initReasons(context: PodContext): Reason[] {
  const { spec, status } = context.pod;
  const one = status.initContainerStatuses?.find(
    ({ name, state }) =>
      state?.running !== undefined &&
      spec.initContainers?.find((container) => container.name === name)?.restartPolicy !== "Always",
  );
  if (one === undefined) return [];
  const text = lastLogLine(context, one.name, one.restartCount);
  return [
    because("init-runs", { name: one.name }),
    ...(text === "" ? [] : [because("last-words", { text, container: one.name })]),
  ];
}

/** Explains an unready pod whose containers report no error. */
function unready(context: PodContext): Reason[] {
  const { source, pod } = context;
  const host = pod.spec.nodeName ?? "";
  if (host === "") return [];
  const begun = initReasons(context);
  if (begun.length > 0) return begun;
  const partial = partialCompletion(pod);
  if (partial) return [because("partly-completed", partial)];
  // Check volumes first. The MountVolume error is more informative than the list of unmounted volumes.
  const mount =
    newestEvent(source, pod, "FailedMount", "MountVolume") ?? newestEvent(source, pod, "FailedMount");
  if (mount !== undefined && !conditionHolds(pod.status.conditions, "PodReadyToStartContainers"))
    return [because("cannot-start", { reason: "FailedMount", message: mount.message ?? "" })];
  const probe = unreadyProbeReason(source, pod);
  if (probe) return [probe];
  const statuses = pod.status.containerStatuses ?? [];
  if (!statuses.some(({ state }) => state?.running)) return [because("starting", { host })];
  const { message = "" } = findCondition(pod.status.conditions, "Ready") ?? {};
  return [because("not-ready", { message })];
}

/** True if the user's controller set this field of the spec, which every creator must set. */
const isCreatedByController = ({ metadata }: Pod | Deployment, field: string): boolean =>
  (metadata.managedFields ?? []).some(
    ({ manager, fieldsV1 }) => manager === USER_CONTROLLER && at(fieldsV1, `f:spec.f:${field}`) !== undefined,
  );

/** Explains why a healthy pod exists. */
function ownershipReason({ source, pod }: PodContext): Reason {
  const { name, namespace } = pod.metadata;
  if (isMirror(pod)) return because("static", { host: pod.spec.nodeName ?? "" });
  const owner = controllerOf(pod);
  if (owner === undefined)
    return isCreatedByController(pod, "containers")
      ? because("by-controller", { kind: "Pod", name })
      : because("yours", { name });
  const set = source.get(subjectOf(owner.kind, namespace, owner.name));
  const top = (set && controllerOf(set)) ?? owner;
  const controller = source.get(subjectOf(top.kind, namespace, top.name)) as Deployment | undefined;
  const root = (controller && controllerOf(controller)) ?? top;
  const names = { kind: root.kind, name: root.name };
  if (!findKind(root.apiVersion, root.kind)) return because("custom-owner", names);
  if (root === top && controller && isCreatedByController(controller, "selector"))
    return because("by-controller", names);
  return because("kept", { kind: top.kind, name: top.name, want: controller?.spec.replicas ?? 1 });
}

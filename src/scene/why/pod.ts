import { conditionHolds, controllerOf, findCondition, isPodReady } from "../../sim/api/objects/meta";
import { podRequests } from "../../sim/api/objects/pod-requests";
import { milliValue, value } from "../../sim/api/notation/quantity";
import type { ContainerStatus, Deployment, Node, Pod } from "../../sim/api/types";
import { SECOND } from "../../sim/kernel/time";
import type { Fact } from "../../sim/kernel/trace";
import { LogFile, logPath } from "../../sim/node/runtime/cri/log-file";
import { SCHEDULER_NAME } from "../../sim/scheduler/config";
import type { Decision } from "../../sim/scheduler/decision";
import { endedFor, plainMessage } from "../captions/object-caption";
import { newestEvent } from "../events";
import { isNodeReady } from "../gap/wait";
import { loreOf } from "../lore";
import { kubeletOf, podTimers } from "../pod-timers";
import type { Source } from "../source";
import { subjectOf } from "../source";
import type { TimerView } from "../types";
import { faultReasons } from "./faults";
import { fatalProbe } from "./probes";
import { because, type Reason, type ReasonKey, type Verdict, type Why } from "./reasons";
import { hostTroubles, standingTroubles } from "./standing";
import { volumeTroubles } from "./volume";
import { isMirror } from "../machine-part";

const LONGEST_WORDS = 160;
const LAST_LINES = 16;

/** A pod and the data needed to diagnose it. */
interface Asked {
  readonly source: Source;
  readonly pod: Pod;
  readonly node: Node | undefined;
  readonly decision: Decision | undefined;
  readonly timers: readonly TimerView[];
}

const UNTOUCHED = { reasons: [], policies: [] } as const;

const WAITS_FOR_NODE: ReadonlySet<ReasonKey | undefined> = new Set([
  "tolerates",
  "tolerates-unready",
  "unready",
] as const);

export function whyPod(source: Source, pod: Pod): Why {
  const asked = ask(source, pod);
  const troubles = podTroubles(asked);
  const lore = loreOf(source.cluster);
  const stopped = lore?.whyStopped(source, pod) ?? UNTOUCHED;
  const guards = lore?.guardsOf(source, pod) ?? UNTOUCHED;
  const known = troubles.length + stopped.reasons.length > 0;
  return {
    time: source.time,
    really: reallyOf(source, pod),
    reasons: [...troubles, ...stopped.reasons, ...(known ? [] : [whyThere(asked), ...guards.reasons])],
    // While the pod waits for its node, the node's captions give the cause.
    from: [
      ...(WAITS_FOR_NODE.has(troubles[0]?.key) ? [pod.spec.nodeName ?? ""] : []),
      ...(troubles.length === 0 ? stopped.policies : []),
      pod.metadata.uid,
    ],
    verdicts: verdictsOf(asked.decision),
    policies: [...new Set([...stopped.policies, ...guards.policies])],
  };
}

/** Both lists are empty for a healthy pod. */
export const troublesOf = (source: Source, pod: Pod): Pick<Why, "really" | "reasons"> => ({
  really: reallyOf(source, pod),
  reasons: podTroubles(ask(source, pod)),
});

function reallyOf(source: Source, { metadata, spec: { nodeName }, status }: Pod): readonly Reason[] {
  if (nodeName === undefined || status.phase === "Succeeded") return [];
  const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  const pulls = all.some(({ state }) => PULLING.has(state?.waiting?.reason ?? ""));
  return [
    ...hostTroubles(source, nodeName),
    ...faultReasons(source, ["process-frozen"], (target) =>
      target.startsWith(`${nodeName}/${metadata.name}/`),
    ),
    ...faultReasons(source, ["registry-outage"], () => pulls),
  ];
}

const saysUnready = (node: Node): boolean =>
  findCondition(node.status.conditions, "Ready")?.status === "False";

function ask(source: Source, pod: Pod): Asked {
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

function podTroubles(asked: Asked): readonly Reason[] {
  const { pod } = asked;
  if (endedFor(pod)) return [because("ended-by-kubelet", { message: pod.status.message ?? "" })];
  if (pod.status.phase === "Succeeded") return [because("done", {})];
  const found = [
    ...volumeTroubles(asked.source, pod),
    ...(pod.spec.nodeName ? [] : unplaced(asked)),
    ...ending(asked),
    ...away(asked),
    ...failed(pod),
    ...containers(asked),
  ];
  if (found.length === 0 && !isPodReady(pod)) found.push(...unready(asked));
  return found;
}

const left = ({ source }: Asked, timer: TimerView | undefined): number =>
  timer === undefined ? 0 : Math.max(0, Math.ceil((timer.end - source.time) / SECOND));

const named = ({ timers }: Asked, name: string): TimerView | undefined =>
  timers.find((timer) => timer.name === name);

function ending(asked: Asked): Reason[] {
  const { pod, node } = asked;
  if (pod.metadata.deletionTimestamp === undefined) return [];
  if (node !== undefined && !isNodeReady(node))
    return [because(saysUnready(node) ? "ending-unready" : "ending-unheard", { host: node.metadata.name })];
  return [because("ending", { seconds: left(asked, named(asked, "termination grace period")) })];
}

/** Reasons for a pod whose node is unreachable or not ready. */
function away(asked: Asked): Reason[] {
  const { pod, node } = asked;
  if (node === undefined || isNodeReady(node) || pod.metadata.deletionTimestamp !== undefined) return [];
  const host = node.metadata.name;
  const toleration = named(asked, "toleration");
  if (toleration !== undefined)
    return [
      because(saysUnready(node) ? "tolerates-unready" : "tolerates", {
        host,
        seconds: left(asked, toleration),
      }),
    ];
  const since = findCondition(node.status.conditions, "Ready")?.message ?? "";
  return [because("unready", { host, message: since })];
}

function failed({ status }: Pod): Reason[] {
  if (status.phase !== "Failed") return [];
  return [because("failed", { reason: status.reason ?? "", message: status.message ?? "" })];
}

/** Matches kubelet messages for an unknown tag or repository. */
const UNKNOWN_IMAGE = /code = NotFound|repository does not exist/;
const PULLING = new Set(["ErrImagePull", "ImagePullBackOff"]);
const ON_THE_WAY = new Set(["ContainerCreating", "PodInitializing"]);

function containers(asked: Asked): Reason[] {
  const { status, spec } = asked.pod;
  const all = [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])];
  return all.flatMap((one) => {
    const { waiting, terminated } = one.state ?? {};
    const image = [...(spec.initContainers ?? []), ...spec.containers].find(
      ({ name }) => name === one.name,
    )?.image;
    if (waiting && PULLING.has(waiting.reason ?? "")) {
      const seconds = left(asked, named(asked, "image pull back-off"));
      const { message = "" } = waiting;
      return UNKNOWN_IMAGE.test(message)
        ? [because("no-image", { image: image ?? "", seconds })]
        : [because("image-fails", { image: image ?? "", message, seconds })];
    }
    if (waiting?.reason === "CrashLoopBackOff" || (terminated && terminated.exitCode !== 0))
      return crash(asked, one);
    if (waiting?.reason === undefined || ON_THE_WAY.has(waiting.reason)) return [];
    return [because("cannot-start", { reason: waiting.reason, message: waiting.message ?? "" })];
  });
}

function crash(asked: Asked, status: ContainerStatus): Reason[] {
  const { state, lastState, restartCount } = status;
  const {
    exitCode: code = 0,
    reason: ended = "",
    message = "",
  } = state?.terminated ?? lastState?.terminated ?? {};
  if (ended === "StartError")
    return [because("cannot-start", { reason: ended, message: plainMessage(message) })];
  const seconds = left(asked, named(asked, "crash-loop back-off"));
  const crashes = because("crashes", { times: restartCount + 1, code, ended, seconds });
  const probe = fatalProbe(asked.source, asked.pod, status.name);
  if (probe !== undefined) return [because("probe", { message: probe }), crashes];
  const text = lastWords(asked, status);
  return text === "" ? [crashes] : [crashes, because("last-words", { text })];
}

/** The last line of the container's current log file on its machine. */
function lastWords({ source, pod }: Asked, { name, restartCount }: ContainerStatus): string {
  if (source.standing === undefined) return "";
  const disk = source.cluster.kernel.network.hosts.get(pod.spec.nodeName ?? "")?.disk;
  const log = disk?.read(logPath({ ...pod.metadata, podUid: pod.metadata.uid }, name, restartCount));
  if (!(log instanceof LogFile)) return "";
  const lines = log
    .tail(LAST_LINES, LAST_LINES * LONGEST_WORDS)
    .trim()
    .split("\n");
  // Indented lines (hints, stack traces) continue the line above.
  return (lines.findLast((line) => /^\S/.test(line)) ?? "").slice(-LONGEST_WORDS);
}

/** A long-running init container is usually waiting for something, and often logs what. */
function beginning(asked: Asked): Reason[] {
  const { spec, status } = asked.pod;
  const one = status.initContainerStatuses?.find(
    ({ name, state }) =>
      state?.running !== undefined &&
      spec.initContainers?.find((container) => container.name === name)?.restartPolicy !== "Always",
  );
  if (one === undefined) return [];
  const text = lastWords(asked, one);
  return [
    because("init-runs", { name: one.name }),
    ...(text === "" ? [] : [because("last-words", { text })]),
  ];
}

/** Explains an unready pod whose containers report no error. */
function unready(asked: Asked): Reason[] {
  const { source, pod } = asked;
  const host = pod.spec.nodeName ?? "";
  if (host === "") return [];
  const begun = beginning(asked);
  if (begun.length > 0) return begun;
  // Check volumes first. The MountVolume error is more informative than the mount timeout.
  const mount =
    newestEvent(source, pod, "FailedMount", "MountVolume") ?? newestEvent(source, pod, "FailedMount");
  if (mount !== undefined && !conditionHolds(pod.status.conditions, "PodReadyToStartContainers"))
    return [because("cannot-start", { reason: "FailedMount", message: mount.message ?? "" })];
  const statuses = pod.status.containerStatuses ?? [];
  if (!statuses.some(({ state }) => state?.running)) return [because("starting", { host })];
  const probe = newestEvent(source, pod, "Unhealthy");
  if (probe !== undefined) return [because("probe", { message: probe.message ?? "" })];
  const { message = "" } = findCondition(pod.status.conditions, "Ready") ?? {};
  return [because("not-ready", { message })];
}

/** The scheduler's newest decision on a pod. */
function decisionOn({ cluster, time }: Source, { metadata }: Pod): Decision | undefined {
  const subject = `pods/${metadata.namespace}/${metadata.name}`;
  const isIt = (fact: Fact): fact is Fact<"schedule-decision"> =>
    fact.kind === "schedule-decision" && fact.subject === subject && fact.at <= time;
  const decision = cluster.kernel.trace.factsAfter(0).findLast(isIt)?.data;
  return decision?.uid === metadata.uid ? decision : undefined;
}

const verdictsOf = (decision: Decision | undefined): readonly Verdict[] =>
  (decision?.nodes ?? []).map(({ node, failed: plugin, reason, score = 0 }) => ({
    node,
    reason: reason ?? plugin ?? "",
    score,
    chosen: node === decision?.node,
  }));

function unplaced(asked: Asked): Reason[] {
  const { source, decision } = asked;
  const standing = standingTroubles(source);
  if (standing.length > 0) return standing;
  if (decision === undefined) return [unseen(asked.pod)];
  if (decision.node !== "") return [];
  // Strip the verbose note that preemption would not help.
  const message = decision.message.replace(/ (?:no new claims to deallocate, .*|not found)$/, "");
  return [tooBig(asked, decision) ?? because("fits-nowhere", { message })];
}

function unseen({ spec: { schedulingGates = [], schedulerName: name = SCHEDULER_NAME } }: Pod): Reason {
  const [gate] = schedulingGates;
  if (gate !== undefined) return because("gated", gate);
  return name === SCHEDULER_NAME ? because("not-looked-at", {}) : because("other-scheduler", { name });
}

/** Reports the resource for which even the node with the most free capacity is too small. */
function tooBig({ source, pod }: Asked, { nodes }: Decision): Reason | undefined {
  const needs = podRequests(pod);
  const rooms = nodes
    .filter(({ failed: plugin }) => plugin === "NodeResourcesFit")
    .map(({ node }) => room(source, node));
  const short = (resource: "cpu" | "memory", asks: number): Reason | undefined => {
    const best = rooms.toSorted((a, b) => b[resource] - a[resource])[0];
    if (best === undefined || best[resource] >= asks) return undefined;
    return because("too-big", { resource, needs: asks, free: Math.max(0, best[resource]), node: best.node });
  };
  return short("cpu", needs.cpuMilli) ?? short("memory", needs.memoryBytes);
}

/** A node's allocatable resources minus its pods' requests. */
function room(
  source: Source,
  name: string,
): { readonly node: string; readonly cpu: number; readonly memory: number } {
  const { allocatable = {} } = (source.get(`nodes/${name}`) as Node | undefined)?.status ?? {};
  let cpu = milliValue(allocatable["cpu"] ?? "0");
  let memory = value(allocatable["memory"] ?? "0");
  for (const pod of source.pods()) {
    if (pod.spec.nodeName !== name || pod.status.phase === "Succeeded" || pod.status.phase === "Failed")
      continue;
    const requests = podRequests(pod);
    cpu -= requests.cpuMilli;
    memory -= requests.memoryBytes;
  }
  return { node: name, cpu, memory };
}

/** Explains why a healthy pod exists. */
function whyThere({ source, pod }: Asked): Reason {
  const { name, namespace } = pod.metadata;
  if (isMirror(pod)) return because("static", { host: pod.spec.nodeName ?? "" });
  const owner = controllerOf(pod);
  if (owner === undefined) return because("yours", { name });
  const set = source.get(subjectOf(owner.kind, namespace, owner.name));
  const top = (set && controllerOf(set)) ?? owner;
  const keeper = source.get(subjectOf(top.kind, namespace, top.name)) as Deployment | undefined;
  return because("kept", { kind: top.kind, name: top.name, want: keeper?.spec.replicas ?? 1 });
}

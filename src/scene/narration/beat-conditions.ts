/**
 * Conditions that must hold on the stage while a beat is shown, since a caption that contradicts the frame is worse
 * than none. Beats that only report a past event always hold.
 */
import { isOfEtcdData } from "../../shared/contracts/etcd-data";
import { isTrafficFailing } from "../../shared/contracts/traffic";
import { VOLUME_BEAT_CONDITIONS } from "../captions/volume-messages";
import type { BeatKey } from "./beats";
import type { CaptionMessages } from "./caption-messages";
import type { CaptionView } from "../model/captions";
import type { NodeView, ProcessView } from "../model/hosts";
import type { LinkView } from "../model/network";
import type { PodView } from "../model/pods";
import type { Scene } from "../model/scene";
import type { WorkloadView } from "../model/workloads";

type Section = "hosts" | "pods" | "workloads" | "services" | "policies" | "links";
/** The state shown in one frame. */
export type VisibleState = { readonly [S in Section]: ReadonlyMap<string, Scene[S][string]> } & Pick<
  Scene,
  "health" | "traffic" | "cloud" | "problems" | "controlPlane"
>;

/** `about`: the ids that the beat refers to. */
type BeatCondition<K extends BeatKey> = (
  values: CaptionMessages[K],
  seen: VisibleState,
  about: readonly string[],
) => boolean;

/** Matches the pod UIDs among a beat's ids. */
const UID = /^[\da-f]{8}-[\da-f-]{27}$/;
export const uidsIn = (about: readonly string[]): readonly string[] => about.filter((id) => UID.test(id));

type PodPredicate = (pod: PodView | undefined) => boolean;
const isGone: PodPredicate = (pod) => pod?.recorded !== true;
const isThere: PodPredicate = (pod) => !isGone(pod);
const isPlaced: PodPredicate = (pod) => isThere(pod) && pod?.node !== "";
const isEnding: PodPredicate = (pod) => isGone(pod) || pod?.look === "terminating";

/** Per-pod conditions. Pods that no longer meet them are not counted. */
export const POD_BEAT_CONDITIONS = {
  "pods-created": isThere,
  "pods-placed": isPlaced,
  "pods-bound": (pod) => pod !== undefined && pod.node !== "",
  "pods-rejected": (pod) => pod?.phase === "Failed",
  "pods-found": isPlaced,
  "pods-unplaced": (pod) => pod?.recorded === true && pod.node === "" && pod.look === "pending",
  "pods-ready": (pod) => pod?.believedReady === true && pod.look !== "terminating",
  "pods-back": (pod) => pod?.believedReady === true,
  "pods-unready": (pod) => pod?.believedReady !== true,
  "pods-restarted": (pod) => pod !== undefined,
  "pods-reported": isThere,
  "pods-waiting": (pod) => isThere(pod) && pod?.believedReady === false,
  "pods-done": (pod) => isGone(pod) || pod?.phase === "Succeeded",
  "pods-evicted": isEnding,
  "pods-ended": (pod) => isGone(pod) || pod?.phase !== "Running",
  "pods-preempted": isEnding,
  "pods-deleted": isEnding,
  "pods-moved-on": isEnding,
  "mount-failed": (pod) => !isEnding(pod) && pod?.phase === "Pending",
} satisfies { readonly [K in BeatKey]?: PodPredicate };

/** True if the workload now has more pods than desired, which makes beats about them stale. */
const isSurplus = ({ pods, workloads }: VisibleState, about: readonly string[]): boolean =>
  [...new Set(uidsIn(about).map((uid) => pods.get(uid)?.workload ?? ""))].some((id) => {
    const { replicaSets = [], maxTotal = 0, pods: all = [] } = workloads.get(id) ?? {};
    return replicaSets.length > 0 && all.filter((uid) => !isEnding(pods.get(uid))).length > maxTotal;
  });

type PodKey = keyof typeof POD_BEAT_CONDITIONS;
export const isPodBeatKey = (key: string): key is PodKey => key in POD_BEAT_CONDITIONS;

/** Requires the caption's pod count and nodes to match the frame. */
const ofPods =
  (key: PodKey): BeatCondition<PodKey> =>
  (values, { pods }, about) => {
    const uids = uidsIn(about);
    const nodes = "nodes" in values ? values.nodes : undefined;
    const matches = (uid: string): boolean => {
      const pod = pods.get(uid);
      return POD_BEAT_CONDITIONS[key](pod) && nodes?.includes(pod?.node ?? "") !== false;
    };
    return uids.length > 0 && uids.length === values.pods.length && uids.every(matches);
  };

/** Conditions for counting a pod that a beat does not mention. One without a node may only await its binding. */
export const SIBLING_CONDITIONS = {
  "pods-ready": POD_BEAT_CONDITIONS["pods-ready"],
  "pods-unplaced": (pod) => POD_BEAT_CONDITIONS["pods-unplaced"](pod) && pod?.why !== "",
} satisfies { readonly [K in PodKey]?: PodPredicate };

/** Viewers count the pods they see, so a caption about several must include every matching pod of the same owner. */
const ofAllPods =
  (key: "pods-ready" | "pods-unplaced"): BeatCondition<typeof key> =>
  (values, seen, about) => {
    const owners = new Set(about.flatMap((uid) => seen.pods.get(uid)?.owner || []));
    const others = [...seen.pods.values()].filter(
      ({ uid, owner }) => owners.has(owner) && !about.includes(uid),
    );
    const isWhole = values.pods.length === 1 || !others.some(SIBLING_CONDITIONS[key]);
    const isStale = key === "pods-unplaced" && isSurplus(seen, about);
    return isWhole && !isStale && ofPods(key)(values, seen, about);
  };

const always = (): boolean => true;
const node = ({ hosts }: VisibleState, host: string): NodeView | undefined => hosts.get(host)?.node;
const isReady = (seen: VisibleState, host: string): boolean => node(seen, host)?.word === "Ready";
const isOn = ({ hosts }: VisibleState, host: string): boolean => hosts.get(host)?.powered === true;
const process = ({ hosts }: VisibleState, host: string, name: string): ProcessView | undefined =>
  hosts.get(host)?.processes.find((one) => one.name === name);
const isCut = ({ links }: VisibleState, host: string): boolean =>
  [...links.values()].some(({ a, b, cutAB, cutBA }) => (a === host || b === host) && (cutAB || cutBA));
const joins = ({ a, b }: LinkView, from: string, to: string): boolean =>
  (a === from && b === to) || (a === to && b === from);
const workload = ({ workloads }: VisibleState, [id = ""]: readonly string[]): WorkloadView | undefined =>
  workloads.get(id);
const endpoints = ({ services }: VisibleState, [id = ""]: readonly string[]): number | undefined =>
  services.get(id)?.readyEndpoints;

const hasReplicaSet: BeatCondition<"replicaset-made" | "replicaset-scaled"> = (
  { name, want },
  { workloads },
) =>
  [...workloads.values()].some((one) =>
    one.replicaSets.some((set) => set.name === name && set.want === want),
  );

const areEndpoints =
  (expected: boolean): BeatCondition<"endpoints-added" | "endpoints-removed"> =>
  (_, { services }, about) => {
    const listed = new Set(about.flatMap((id) => services.get(id)?.pods ?? []));
    return uidsIn(about).every((uid) => listed.has(uid) === expected);
  };

const isBroken = ({ fault, target }: CaptionMessages["fault-began"], { health }: VisibleState): boolean =>
  health.faults?.some((one) => one.fault === fault && one.target === target) === true;

const BEAT_CONDITIONS: { readonly [K in BeatKey]: BeatCondition<K> } = {
  "you-started": always,
  "you-stopped": always,
  "kube-proxy-failed": always,
  "component-exited": always,
  "component-recovered": always,
  "addons-installed": always,
  "node-initialized": always,
  "users-unserved": (_, { traffic }) => traffic.okShare === 0,
  "first-user-served": always,
  "you-added-worker": (_, { hosts }) =>
    [...hosts.values()].some((host) => host.kind === "worker" && host.node?.word !== "Ready"),
  "you-removed-worker": ({ host }, { hosts }) => !hosts.has(host),
  "master-step": always,
  "master-step-failed": always,
  "master-procedure": always,
  "etcd-membership": ({ members }, { health }) => members === health.etcdTotal,
  "you-slowed-disk": ({ host }, { hosts }) => hosts.has(host),
  "you-leaked-memory": always,
  "you-set-traffic": ({ rate }, { traffic }) => traffic.requestsPerSecond === rate,
  "you-sent-users": (_, { traffic }, [, id]) => id === undefined || traffic.target === id,
  "container-requested": always,
  "kubelet-called": always,
  "kubelet-served": always,
  "kubelet-unreachable": always,
  "you-sent": (_, { health }) => health.writes === "no-quorum",
  "no-answer": always,
  refused: always,
  "manifest-unsent": always,
  "power-lost": ({ host, known = false }, seen) => !isOn(seen, host) && known !== isReady(seen, host),
  "power-back": ({ host }, seen) => isOn(seen, host),
  // A story ends on its success, even if a replaced pod stops later.
  "container-died": ({ workload: id = "" }, { workloads }) => {
    const { progress, want } = workloads.get(id) ?? {};
    return want === 0 || (progress?.state !== "current" && progress?.state !== "held");
  },
  "processes-died": ({ host, processes }, seen) =>
    processes.every((name) => process(seen, host, name)?.alive !== true),
  "processes-run": ({ host, processes }, seen) => processes.every((name) => process(seen, host, name)?.alive),
  "link-bad": ({ from, to }, { links }) => [...links.values()].some((link) => joins(link, from, to)),
  "link-cut": ({ from, to }, { links }) =>
    [...links.values()].some((link) => joins(link, from, to) && (link.cutAB || link.cutBA)),
  "link-back": ({ from, to }, { links }) => ![...links.values()].some((link) => joins(link, from, to)),
  "network-set": always,
  "fault-began": isBroken,
  // A fault that ends through power-off is not a repair.
  "fault-ended": (values, seen, about) =>
    !isBroken(values, seen) && about.every((id) => seen.hosts.get(id)?.powered !== false),
  "woke-late": always,
  "disk-pressure": ({ host, on }, seen) => on === (node(seen, host)?.diskPressure ?? false),
  "cut-off": ({ host }, seen) => isOn(seen, host) && isCut(seen, host),
  "in-touch": ({ host }, { hosts }) => hosts.has(host),
  "cloud-silent": (_, { cloud }) => !cloud.up,
  "cloud-back": (_, { cloud }) => cloud.up,
  "leases-taken": (_, seen, about) =>
    about.every((id) => {
      const [host = "", name = ""] = id.split("/");
      return process(seen, host, name)?.role === "leading";
    }),
  "etcd-leads": ({ host }, { hosts }) => hosts.get(host)?.etcd?.role === "leader",
  "settings-unsimulated": ({ host }, { hosts }) => hosts.has(host),
  "etcd-restored": ({ host }, { hosts }) => hosts.has(host),
  "quorum-lost": ({ alive }, { health }) => alive === health.etcdUp && 2 * alive <= health.etcdTotal,
  "quorum-back": ({ alive }, { health }) => alive === health.etcdUp && 2 * alive > health.etcdTotal,
  "api-gone": (_, { health }) => health.apiUp === 0,
  "api-back": (_, { health }) => health.apiUp > 0,
  "node-registered": ({ host }, seen) => node(seen, host) !== undefined,
  "node-deleted": ({ host }, seen) => node(seen, host) === undefined,
  "node-ready": ({ host }, seen) => isReady(seen, host),
  "node-silent": ({ host }, seen) =>
    !isReady(seen, host) &&
    !seen.problems.some(({ subject, follows }) => subject.id === host && isOfEtcdData(follows)),
  "node-unready": ({ host }, seen) => !isReady(seen, host),
  "node-cordoned": ({ host }, seen) => node(seen, host)?.schedulable === false,
  "node-uncordoned": ({ host }, seen) => node(seen, host)?.schedulable === true,
  "drain-blocked": ({ host }, { problems }) =>
    problems.some(({ key, subject }) => key === "drain-blocked" && subject.id === host),
  "pods-created": (values, seen, about) =>
    ofPods("pods-created")(values, seen, about) &&
    !isSurplus(seen, about) &&
    (values.placed ?? 0) === uidsIn(about).filter((uid) => isPlaced(seen.pods.get(uid))).length,
  "pods-placed": ofPods("pods-placed"),
  "pods-bound": ofPods("pods-bound"),
  "pods-rejected": ofPods("pods-rejected"),
  "pods-found": ofPods("pods-found"),
  "pods-unplaced": ofAllPods("pods-unplaced"),
  "pods-ready": ofAllPods("pods-ready"),
  "pods-back": ofPods("pods-back"),
  ...VOLUME_BEAT_CONDITIONS,
  "pods-unready": ofPods("pods-unready"),
  "pods-restarted": ofPods("pods-restarted"),
  "pods-reported": ofPods("pods-reported"),
  "pods-waiting": ofPods("pods-waiting"),
  "pods-done": ofPods("pods-done"),
  "pods-evicted": ofPods("pods-evicted"),
  "pods-ended": ofPods("pods-ended"),
  "pods-preempted": ofPods("pods-preempted"),
  "pods-deleted": ofPods("pods-deleted"),
  "pods-moved-on": ofPods("pods-moved-on"),
  "deployment-made": ({ want }, seen, about) => workload(seen, about)?.want === want,
  "deployment-scaled": ({ want }, seen, about) => workload(seen, about)?.want === want,
  "deployment-image": ({ images }, seen, about) => workload(seen, about)?.images.join(", ") === images,
  "rollout-step": always,
  "rollout-stuck": always,
  "deployments-done": areSettled,
  "workloads-settled": areSettled,
  "deployment-gone": (_, seen, about) => workload(seen, about) === undefined,
  "workload-made": always,
  "workload-scaled": always,
  "workload-updated": always,
  "workload-paused": always,
  "workload-deleting": always,
  "workload-gone": always,
  "workload-cleared": (_, seen, about) => workload(seen, about) === undefined,
  "job-completed": (_, seen, about) => workload(seen, about)?.progress.state === "current",
  "objects-adopted": always,
  "objects-released": always,
  "replicaset-made": hasReplicaSet,
  "replicaset-scaled": hasReplicaSet,
  "endpoints-added": areEndpoints(true),
  "endpoints-removed": areEndpoints(false),
  "service-made": (_, { services }, [id = ""]) => services.has(id),
  "service-empty": (_, seen, about) => endpoints(seen, about) === 0,
  "service-served": (_, seen, about) => (endpoints(seen, about) ?? 0) > 0,
  "service-address": ({ address }, { services }, [id = ""]) =>
    services.get(id)?.external.includes(address) === true,
  "namespace-ending": always,
  "namespace-gone": always,
  "objects-written": always,
  "config-edited": always,
  "config-created": always,
  "config-file-updated": always,
  "mount-failed": ofPods("mount-failed"),
  "request-forbidden": always,
  "request-allowed": always,
  "autoscaler-set": always,
  "autoscaler-gone": (_, seen, about) => workload(seen, about)?.autoscaler === undefined,
  "autoscaler-keeps": ({ replicas }, seen, about) => workload(seen, about)?.want === replicas,
  "static-pod-added": always,
  "static-pod-removed": always,
  "mirror-pod-deleted": always,
  "mirror-pod-restored": always,
  "pods-relabeled": always,
  "policy-made": (_, { policies }, [id = ""]) => policies.has(id),
  "policy-gone": (_, { policies }, [id = ""]) => !policies.has(id),
  "users-shut-out": always,
  "users-let-in": always,
  "users-fail": (_, { traffic }) => isTrafficFailing(traffic),
  "not-let-in": always,
  "not-let-out": always,
  recovered: (_, { problems, health }, about) =>
    health.writes === "ok" &&
    !problems.some((one) => one.severity === "error" && about.includes(one.subject.id)),
  "problem-remains": ({ problem }, { problems }) =>
    problems.some(
      ({ key, subject, severity }) =>
        key === problem.key && subject.id === problem.subject.id && severity !== "progress",
    ),
};

type AnyCondition = (values: object, seen: VisibleState, about: readonly string[]) => boolean;

/** True if the frame is consistent with the beat. */
export function beatHolds({ key, values, about }: CaptionView, seen: VisibleState): boolean {
  // The compiler cannot correlate each condition's key with its value type.
  const conditions = BEAT_CONDITIONS as Readonly<Partial<Record<string, AnyCondition>>>;
  return conditions[key]?.(values, seen, about) ?? true;
}

function areSettled(
  { wants }: CaptionMessages["deployments-done"],
  { workloads }: VisibleState,
  about: readonly string[],
): boolean {
  return about.every((id, at) => {
    const { want = -1, believedReady, reallyReady = 0, progress } = workloads.get(id) ?? {};
    if (progress?.state === "terminating") return false;
    return want === wants[at] && want === believedReady && reallyReady >= want;
  });
}

/** Reconciles a beat with the scene shown beside it, so that it counts only what is visible. */
import { actorsFromPaths, actorPathsOf, watchesFor, watchesOf } from "../../shared/contracts/actors";
import { isInSystemNamespace } from "../../shared/kubernetes/system-namespace";
import { firstPart } from "../../shared/text/path";
import type { BeatKey } from "./beats";
import {
  isPodBeatKey,
  beatHolds,
  POD_BEAT_CONDITIONS,
  SIBLING_CONDITIONS,
  uidsIn,
  type VisibleState,
} from "./beat-conditions";
import type { CaptionView } from "../model/captions";
import type { Problem } from "../model/problems";
import type { PodView } from "../model/pods";
import { remainingProblem, worstFault } from "./remaining-problem";

type Beat = Extract<CaptionView, { readonly key: BeatKey }>;
type Of<K extends BeatKey> = Extract<CaptionView, { readonly key: K }>;

/** Beats that describe an ongoing state. All others describe a past action. */
const STATE_BEATS: ReadonlySet<string> = new Set<BeatKey>([
  "cloud-silent",
  "link-bad",
  "link-cut",
  "fault-began",
  "disk-pressure",
  "cut-off",
  "quorum-lost",
  "quorum-back",
  "api-gone",
  "node-ready",
  "node-silent",
  "node-unready",
  "node-cordoned",
  "node-uncordoned",
  "pods-created",
  "pods-unplaced",
  "pods-ready",
  "pods-unready",
  "pods-waiting",
  "mount-failed",
  "rollout-stuck",
  "deployments-done",
  "workloads-settled",
  "service-empty",
  "service-served",
  "users-fail",
  "drain-blocked",
  "claim-held",
  "volume-held",
  "claim-blocked",
  "problem-remains",
  "recovered",
]);

/** True if a beat describes a state, and so is recounted while it is displayed. */
export const describesState = ({ key }: CaptionView): boolean => STATE_BEATS.has(key);

/** @returns the part of the beat that is true in this scene, or undefined if none is */
export function reconcileBeat(beat: CaptionView, seen: VisibleState): CaptionView | undefined {
  const counted = withSystemFlag(recount(beat as Beat, seen), seen);
  return beatHolds(counted, seen) ? counted : undefined;
}

/** A beat about a component's failure stays with that component. */
function currentFailure(
  { subject, diagnosis }: Problem,
  seen: VisibleState,
): { problem: Problem } | undefined {
  if (diagnosis?.key !== "component") return undefined;
  const problem = seen.problems.find(
    (one) => one.subject.id === subject.id && one.diagnosis?.key === "component",
  );
  return problem && { problem };
}

function withLivingMembers(beat: Of<"quorum-lost">, seen: VisibleState): Beat {
  const alive = seen.health.etcdUp;
  const running = [...seen.hosts.values()].filter(
    ({ learner, processes }) =>
      !learner && processes.some((one) => one.name === "etcd" && one.alive && !one.frozen),
  );
  const isPartitioned =
    running.length > alive && [...seen.links.values()].some((link) => link.cutAB || link.cutBA);
  const { isPartitioned: _before, ...values } = beat.values;
  return {
    ...beat,
    values: { ...values, alive, ...(isPartitioned && { isPartitioned }) },
  };
}

function recount(beat: Beat, seen: VisibleState): Beat {
  switch (beat.key) {
    case "power-lost": {
      const node = seen.hosts.get(beat.values.host)?.node;
      if (node?.word === "Ready") return beat;
      return { ...beat, values: { ...beat.values, known: true, ...(!node && { hasNoNode: true }) } };
    }
    case "recovered":
    case "deployments-done":
    case "workloads-settled": {
      const { remaining: _before, ...values } = beat.values;
      const remaining = worstFault(seen);
      return { ...beat, values: { ...values, ...(remaining && { remaining }) } } as Beat;
    }
    case "problem-remains": {
      const values = currentFailure(beat.values.problem, seen) ?? remainingProblem(seen);
      return values ? { ...beat, values, about: [values.problem.subject.id] } : beat;
    }
    case "drain-blocked": {
      const now = seen.problems.find(
        ({ key, subject }) => key === beat.key && subject.id === beat.values.host,
      );
      return now?.key === beat.key ? { ...beat, values: now.values } : beat;
    }
    case "claim-held": {
      const now = seen.problems.find(({ key, subject }) => key === beat.key && subject.id === beat.about[0]);
      return now?.key === beat.key ? { ...beat, values: now.values } : beat;
    }
    case "quorum-lost":
      return withLivingMembers(beat, seen);
    case "you-sent": {
      const { detail } = seen.hosts.get("load-balancer")?.processes[0] ?? {};
      return detail?.key === "backends" && detail.healthy > seen.health.apiUp
        ? { ...beat, values: { ...beat.values, hasDeadBackend: true } }
        : beat;
    }
    case "master-step":
      return beat.values.step === "join" && seen.health.etcdUp < seen.health.etcdTotal
        ? { ...beat, values: { ...beat.values, lacksMember: true } }
        : beat;
    case "you-set-traffic":
      return withFixedWorkload(beat, seen);
    case "quorum-back":
      return { ...beat, values: { ...beat.values, alive: seen.health.etcdUp } };
    case "replicaset-made": {
      const { name } = beat.values;
      const sets = [...seen.workloads.values()].flatMap(({ replicaSets }) => replicaSets);
      const want = sets.find((set) => set.name === name)?.want ?? beat.values.want;
      return { ...beat, values: { ...beat.values, want } };
    }
    case "pods-unplaced":
      return withSiblings(beat, seen);
    case "pods-ready":
      return beat.values.pods.length > 1 ? withSiblings(beat, seen) : dropStalePods(beat, seen);
    case "pods-created": {
      const there = dropStalePods(beat, seen) as Of<"pods-created">;
      const placed = uidsIn(there.about).filter((uid) => seen.pods.get(uid)?.node !== "").length;
      const { placed: _before, ...values } = there.values;
      return withPlannedTotal({ ...there, values: { ...values, ...(placed > 0 && { placed }) } });
    }
    case "pods-deleted":
      return withPlannedTotal(dropStalePods(beat, seen) as Of<"pods-deleted">);
    default:
      return isPodBeatKey(beat.key) ? dropStalePods(beat, seen) : beat;
  }
}

/** Names the workload behind the users' Service, unless an autoscaler may react to their load. */
function withFixedWorkload(
  beat: Of<"you-set-traffic">,
  { traffic, services, pods, workloads }: VisibleState,
): Beat {
  const [uid = ""] = services.get(traffic.service ?? "")?.pods ?? [];
  const fixed = workloads.get(pods.get(uid)?.workload ?? "")?.name;
  const isFixed =
    fixed && beat.values.rate > 0 && ![...workloads.values()].some(({ autoscaler }) => autoscaler);
  return isFixed ? { ...beat, values: { ...beat.values, fixed } } : beat;
}

/** Marks good news about system pods, which viewers would otherwise take for their own workload's. */
function withSystemFlag<B extends Beat>(beat: B, { pods }: VisibleState): B {
  if (beat.key !== "pods-placed" && beat.key !== "pods-ready") return beat;
  const { isSystem: _before, ...values } = beat.values;
  const isSystem =
    values.pods.length > 1 &&
    uidsIn(beat.about).every((uid) => isInSystemNamespace(pods.get(uid) ?? { namespace: "" }));
  return { ...beat, values: { ...values, ...(isSystem && { isSystem }) } };
}

/** Drops pods that no longer match, along with their entries in per-pod lists. */
function dropStalePods(beat: Beat, { pods }: VisibleState): Beat {
  if (!isPodBeatKey(beat.key)) return beat;
  const matches = POD_BEAT_CONDITIONS[beat.key];
  const uids = uidsIn(beat.about);
  const stays = uids.map((uid) => matches(pods.get(uid)));
  if (!stays.includes(false)) return beat;
  const values = Object.entries(beat.values).map(([name, value]: [string, unknown]) => [
    name,
    Array.isArray(value) && value.length === uids.length ? value.filter((_, at) => stays[at]) : value,
  ]);
  const about = beat.about.filter((id) => stays[uids.indexOf(id)] !== false);
  return dropStaleActors({ ...beat, about, values: Object.fromEntries(values) as unknown } as Beat);
}

/** Drops kubelets whose pods are no longer mentioned. */
function dropStaleActors(beat: Beat): Beat {
  if (beat.besides === undefined || !("nodes" in beat.values)) return beat;
  const { nodes } = beat.values;
  const { path: _path, besides: _besides, watch: _watch, otherWatches: _others, ...rest } = beat;
  const ways = actorPathsOf(beat).filter(
    ([first = ""]) => !first.endsWith("/kubelet") || nodes.includes(firstPart(first)),
  );
  const actors = actorsFromPaths(ways);
  return { ...rest, ...actors, ...watchesFor(actors, watchesOf(beat)) } as Beat;
}

/** Controllers create and delete in batches, so take the total from the controller's comparison. */
function withPlannedTotal<B extends Of<"pods-created" | "pods-deleted">>(beat: B): B {
  const [does, all] = beat.compared?.action ?? [];
  const isMore = (does === "create" || does === "delete") && Number(all) > beat.values.pods.length;
  return isMore ? { ...beat, values: { ...beat.values, all: Number(all) } } : beat;
}

/** Adds matching pods of the same owners, since viewers count all that they see. */
function withSiblings(beat: Of<"pods-ready" | "pods-unplaced">, { pods }: VisibleState): Beat {
  const matches = POD_BEAT_CONDITIONS[beat.key];
  const mentioned = uidsIn(beat.about);
  const owners = new Set(mentioned.flatMap((uid) => pods.get(uid)?.owner || []));
  const isIncluded = (pod: PodView): boolean =>
    mentioned.includes(pod.uid) ? matches(pod) : owners.has(pod.owner) && SIBLING_CONDITIONS[beat.key](pod);
  const all = [...pods.values()].filter(isIncluded);
  const names = new Map(mentioned.map((uid, at) => [uid, beat.values.pods[at]]));
  const values = {
    ...beat.values,
    pods: all.map(({ uid, shortName }) => names.get(uid) ?? shortName),
    ...("nodes" in beat.values && { nodes: all.map(({ node }) => node) }),
  };
  return { ...beat, about: all.map(({ uid }) => uid), values } as Beat;
}

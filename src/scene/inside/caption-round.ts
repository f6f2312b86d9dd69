/** Finds the round that explains a caption. */
import type { CaptionTopic, InsidePlace } from "../../shared/contracts/components";
import type { Cluster } from "../../cluster/cluster";
import { SyncRound } from "../../kubernetes/client/sync-round";
import { RulesRound } from "../../kubernetes/node/kube-proxy/rounds";
import type { Round } from "../../machine/kernel/round";
import type { RoundLog } from "../../machine/kernel/round-log";
import { isSignificantRound, readerOf } from "./readers";
import { briefOf } from "./sync-view";
import { preferring, roundsOfAction } from "./trail";

/** The round that caused a fact. For a user action, the first round that it triggered. */
function roundOfFact({ kernel }: Cluster, log: RoundLog, fact: number): Round | undefined {
  const direct =
    log.roundByFact.get(fact) ??
    [...log.roundByFact.values(), ...(log.trail?.rounds ?? [])].find(
      (round) => round.cause === fact && isSignificantRound(round),
    );
  if (direct) return direct;
  const age = log.trails.findIndex((trail) => trail.fact === fact);
  const { rounds, isFault } = roundsOfAction(kernel, age);
  return isFault ? undefined : preferring(rounds, (round) => !readerOf(round)?.isAside?.(round))[0];
}

/** True if the round synced the workload, or an object that it owns. */
function isOfWorkload({ reads: [read] }: SyncRound, workload: string): boolean {
  if (!read?.object) return false;
  const { name, namespace, ownerReferences } = read.object.metadata;
  return [{ kind: read.def.kind, name }, ...(ownerReferences ?? [])].some(
    (one) => `${one.kind}/${namespace}/${one.name}` === workload,
  );
}

/** The workload's last sync by that time, preferably one that counted the desired number of pods. */
function settlingRound(
  log: RoundLog,
  { workload, replicas }: Extract<CaptionTopic, { kind: "settled" }>,
  at: number,
): Round | undefined {
  const syncs = [...new Set([...log.roundByFact.values()].map(({ caller }) => caller))]
    .filter((round) => round instanceof SyncRound)
    .filter((round) => round.at <= at && isOfWorkload(round, workload));
  const count = syncs.findLast((round) => {
    const { counts } = briefOf(round);
    return counts?.of === "pods" && counts.want === replicas;
  });
  return count ?? syncs.at(-1);
}

/** A node's changes to the rules of the Service that users call, oldest first. */
const ruleChanges = ({ machines }: Cluster, log: RoundLog, host: string): Round[] =>
  [...(log.rings.get(`${host}/kube-proxy`)?.values() ?? [])]
    .flatMap(({ rounds }) => rounds)
    .filter((round) => round instanceof RulesRound && round.subject === machines.users.service)
    .filter(isSignificantRound);

/** @param host the machine whose rules are shown */
export function roundBehind(
  cluster: Cluster,
  log: RoundLog,
  { fact, at, topic }: NonNullable<InsidePlace["behind"]>,
  host: string,
): Round | undefined {
  switch (topic?.kind) {
    case undefined:
      return roundOfFact(cluster, log, fact);
    case "heartbeat":
      return log.heartbeatChecks.get(topic.node);
    case "settled":
      return settlingRound(log, topic, at) ?? roundOfFact(cluster, log, fact);
    // Until the rule is removed, the view shows the current rules.
    case "stale-rule":
      return ruleChanges(cluster, log, host).find((round) => round.at > at);
    // kube-proxy delays its syncs, so the removal may precede or follow the failure.
    case "removed-rule":
      return ruleChanges(cluster, log, host).toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0];
    case "votes":
    case "no-quorum":
    case "lease":
      return undefined;
  }
}

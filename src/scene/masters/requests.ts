/** Finds the user's requests and their entries among the rounds of the latest actions. */
import type { Cluster } from "../../cluster/cluster";
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import { EntryRound } from "../../kubernetes/etcd/entry-round";
import type { Round } from "../../machine/kernel/round";
import type { RoundLog } from "../../machine/kernel/round-log";
import { MINUTE, SECOND } from "../../machine/kernel/time";
import { isBlockedByEtcd, isOperatorRequest } from "../inside/request-view";
import { shortPodName } from "../pod-name";
import { isBy } from "./entry";
import type { ClientRequest } from "./types";

type Trail = RoundLog["trails"][number];

const isUsers = (round: Round | undefined): round is RequestRound =>
  round instanceof RequestRound && isOperatorRequest(round);

const roundsBy = ({ kernel }: Cluster, time: number): readonly Round[] =>
  (kernel.rounds?.trails ?? []).toReversed().flatMap(({ rounds }) => rounds.filter(({ at }) => at <= time));

/** The newest action that can have sent a request. */
const senderBy = ({ kernel }: Cluster, time: number): Trail | undefined =>
  kernel.rounds?.trails.find(({ at, type }) => at < time && (type === "http" || type === "shell"));

const actionOf = ({ history }: Cluster, trail: Trail | undefined): number =>
  history.entries.findLastIndex(({ at, command }) => at === trail?.at && command.type === trail.type);

/** True if the client of an `http` command has got an error instead of a response. The error may have any cause. */
function hasLostConnection(cluster: Cluster, trail: Trail | undefined, time: number): boolean {
  const command = cluster.history.entries[actionOf(cluster, trail)]?.command;
  if (!trail || command?.type !== "http") return false;
  return cluster.kernel.trace
    .factsAfter(trail.fact)
    .some(
      (fact) =>
        fact.kind === "answer" && fact.subject === command.id && fact.data.status === 0 && fact.at <= time,
    );
}

function stateOf(cluster: Cluster, round: RequestRound, time: number): ClientRequest["state"] {
  const { response, endedAt, at, process } = round;
  if (!response || !isBy(endedAt, time)) {
    const trail = isOperatorRequest(round) ? senderBy(cluster, at) : undefined;
    if (isBy(process.exitedAt, time) || hasLostConnection(cluster, trail, time)) return "failed";
    // An API server responds within a minute, unless it has lost power.
    return time - at > MINUTE ? "timed-out" : "pending";
  }
  if (response.status < 400) return "accepted";
  if (response.status < 500 && response.status !== 429) return "rejected";
  return isBlockedByEtcd(round, time) && (endedAt ?? at) - at > SECOND ? "timed-out" : "failed";
}

export function clientRequest(cluster: Cluster, round: RequestRound, time: number): ClientRequest {
  const server = round.process.host.name;
  const isOwn = isOperatorRequest(round);
  return {
    at: round.at,
    client: isOwn ? "" : round.client.name.split("/").map(shortPodName).join("/"),
    action: isOwn ? actionOf(cluster, senderBy(cluster, round.at)) : undefined,
    server,
    member: isBlockedByEtcd(round, time) ? server : undefined,
    state: stateOf(cluster, round, time),
  };
}

export const usersEntry = (cluster: Cluster, time: number): EntryRound | undefined =>
  roundsBy(cluster, time)
    .filter((round) => round instanceof EntryRound)
    .findLast(({ op, request }) => op !== undefined && isUsers(request));

function isCausedBy({ kernel }: Cluster, fact: number, trail: Trail): boolean {
  let id = fact;
  while (id > trail.fact) id = kernel.trace.fact(id)?.cause ?? 0;
  return id === trail.fact;
}

/** The request of the user's newest command, if that has neither succeeded nor produced an entry. */
export function attemptOf(cluster: Cluster, time: number): ClientRequest | undefined {
  const trail = senderBy(cluster, time);
  if (!trail || (usersEntry(cluster, time)?.at ?? -1) >= trail.at) return undefined;
  // kubectl reads an object before it writes, and may fail there. A step's own reads have another cause.
  const round = roundsBy(cluster, time)
    .filter(isUsers)
    .findLast(({ cause }) => isCausedBy(cluster, cause, trail));
  const request = round && clientRequest(cluster, round, time);
  if (request && request.state !== "accepted") return request;
  const isUnanswered = hasLostConnection(cluster, trail, time);
  if (!isUnanswered && (request || trail.type !== "http" || time - trail.at > MINUTE)) return undefined;
  const state = isUnanswered ? "failed" : "pending";
  return {
    at: trail.at,
    client: "",
    action: actionOf(cluster, trail),
    server: undefined,
    member: undefined,
    state,
  };
}

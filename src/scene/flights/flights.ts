/** Finds the messages behind a beat, in the rounds and in the trace. */
import type { Cluster } from "../../cluster/cluster";
import { RequestRound } from "../../kubernetes/apiserver/request-round";
import { EntryRound, type SentMessage } from "../../kubernetes/etcd/entry-round";
import { raftHistoryOf } from "../../kubernetes/etcd/raft-recorder";
import type { Message } from "../../machine/kernel/message";
import type { Network } from "../../machine/kernel/network";
import type { RoundLog } from "../../machine/kernel/round-log";
import type { Micros } from "../../machine/kernel/time";
import { actorPathsOf, watchesOf } from "../../shared/contracts/actors";
import type { Flight, Leg, TokenLabel } from "../../shared/contracts/flights";
import { at } from "../../shared/data/record";
import type { CaptionView } from "../model/captions";
import { reasonOf } from "./actor-reason";
import { nameLabel, writeLabel } from "./token-label";

type Stages = readonly (readonly Leg[])[];

/** More tokens at once could not be followed. */
const MAX_LEGS = 8;

const labelled = (label: TokenLabel | undefined): Pick<Leg, "label"> => (label ? { label } : {});

function canArrive(network: Network, { from, to }: SentMessage): boolean {
  const [sender, receiver] = [network.hosts.get(from), network.hosts.get(to)];
  return !!sender && !!receiver?.processes.has("etcd") && network.passable([sender, receiver]);
}

/** The first message of this kind between each two members. One that is still on its way is left out. */
function peerLegs(
  messages: readonly SentMessage[],
  of: SentMessage["kind"],
  network: Network,
  leg: Pick<Leg, "kind" | "label">,
): Leg[] {
  const byEnds = Map.groupBy(
    messages.filter(({ kind }) => kind === of),
    ({ from, to }) => `${from} ${to}`,
  );
  return [...byEnds.values()].flatMap(([first]) => {
    const isLost = first?.arrivedAt === undefined;
    if (!first || (isLost && canArrive(network, first))) return [];
    return { ...leg, from: `${first.from}/etcd`, to: `${first.to}/etcd`, ...(isLost && { isLost }) };
  });
}

function entryOf(log: RoundLog, request: RequestRound): EntryRound | undefined {
  const own = log.rings.get(`${request.process.host.name}/etcd`)?.get("")?.rounds ?? [];
  return [...(log.trail?.rounds ?? []), ...own].findLast(
    (round): round is EntryRound => round instanceof EntryRound && round.request === request,
  );
}

/** From the API server to its etcd member, to the leader, and from there to all followers at once. */
function replication(log: RoundLog, request: RequestRound, label: TokenLabel | undefined): Stages {
  const entry = entryOf(log, request);
  if (!entry) return [];
  const { network } = request.process.host.kernel;
  return [
    [{ kind: "store", from: request.process.id, to: entry.process.id, ...labelled(label) }],
    peerLegs(entry.messages, "forward", network, { kind: "forward", ...labelled(label) }).slice(0, 1),
    peerLegs(entry.messages, "append", network, { kind: "replicate", ...labelled(label) }),
  ];
}

function election(log: RoundLog, host: string, beat: CaptionView, network: Network): Flight["stages"] {
  const { messages = [] } =
    raftHistoryOf(log).campaigns.findLast(
      (one) => one.candidate === host && !one.isPreVote && one.at <= beat.at,
    ) ?? {};
  return (["vote-request", "vote"] as const).map((key) =>
    peerLegs(messages, key, network, { kind: "vote", label: { key } }),
  );
}

/** One leg for each receiver among the messages. */
const legsOf = (messages: readonly Message[], leg: Pick<Leg, "kind" | "label">): Leg[] => [
  ...new Map(
    messages.flatMap(({ from, to, dropped }) =>
      to && !dropped ? [[to.id, { ...leg, from: from.id, to: to.id }]] : [],
    ),
  ).values(),
];

/** Only the first of several simultaneous tokens has a label, since it is the one whose value is known. */
const withFirstLabelled = (legs: readonly Leg[], label: TokenLabel | undefined): Leg[] =>
  legs.map((leg, index) => (index === 0 ? { ...leg, ...labelled(label) } : leg));

function flightOf(stages: Stages, from: Micros, { at: time, until = time }: CaptionView): Flight[] {
  const sent = stages.flatMap((legs) => (legs.length > 0 ? [legs.slice(0, MAX_LEGS)] : []));
  return sent.length > 0 ? [{ stages: sent, from, until }] : [];
}

/** Empty if the beat is about no message, or the cluster has forgotten them. */
export function flightsOf({ kernel, config, recorded }: Cluster, beat: CaptionView): Flight[] {
  const { rounds: log, trace, network } = kernel;
  const [fact, round] = [trace.fact(beat.id), log?.roundByFact.get(beat.id)];
  if (!log || !fact) return [];
  const request = round instanceof RequestRound ? round : undefined;
  const reason = reasonOf(beat, request?.caller ?? round, recorded);
  const actor = request?.client.id ?? beat.path?.[0] ?? "";
  const withReason = (flight: Flight): Flight =>
    reason ? { ...flight, reason: { ...reason, actor } } : flight;
  if (beat.key === "etcd-leads")
    return flightOf(election(log, beat.values.host, beat, network), beat.at - 1, beat).map(withReason);

  const watches = watchesOf(beat).map(({ from, to, kind, name }): Leg => ({
    kind: "watch",
    from,
    to,
    label: nameLabel(kind, name),
  }));
  if (!request || fact.kind !== "object") return flightOf([watches], beat.at - 1, beat).map(withReason);

  const label = writeLabel(fact.data);
  const others = actorPathsOf(beat).flatMap(([from = "", to]): Leg[] =>
    to && from !== actor ? [{ kind: "write", from, to }] : [],
  );
  const writes = withFirstLabelled(
    [{ kind: "write", from: actor, to: request.process.id }, ...others],
    label,
  );
  const later = trace.loudSince(request.caller?.at ?? request.at) ?? [];
  const calls =
    beat.key === "pods-found"
      ? legsOf(
          later.filter(
            ({ kind, from, to }) => kind === "request" && from.id === actor && to?.name === "containerd",
          ),
          { kind: "call", label: { key: "start" } },
        )
      : [];
  // Replication is the same for each write, so it has labels only for the user's own.
  const isOwn = request.client.host.kind === "workstation";
  const decision = flightOf(
    [watches, [...writes, ...calls], ...replication(log, request, isOwn ? label : undefined)],
    request.at,
    beat,
  );
  const proxies = later.filter(
    ({ kind, to, payload }) =>
      kind === "stream" &&
      to?.name === "kube-proxy" &&
      (to.host.kind === "worker" || config.controlPlane === "shared") &&
      at(payload, "object.metadata.uid") === fact.data.next?.metadata.uid &&
      at(payload, "object.metadata.resourceVersion") === fact.data.next?.metadata.resourceVersion,
  );
  const notified = fact.data.next ? legsOf(proxies, { kind: "watch", ...labelled(label) }) : [];
  return [...decision.map(withReason), ...flightOf([notified], beat.at, beat)];
}

/** Looks inside a component: finds the round that is asked for, and has its reader make the picture. */
import { COMPONENTS, isComponent, type Component } from "../../shared/components";
import { firstPart } from "../../shared/path";
import type { Cluster } from "../../sim/cluster/cluster";
import type { Round } from "../../sim/kernel/round";
import type { Ring, RoundLog } from "../../sim/kernel/round-log";
import { leaderOf } from "../path";
import { headOf } from "./reader";
import { matters, readerOf, READERS } from "./readers";
import { staleCopyOf } from "./stale-copy";
import { isPeoples, preferring, roundsOfAction, stopsAmong, trailOf } from "./trail";
import type { InsideQuery, InsideView, TrailStop } from "./types";

/** containerd works in the rounds of its kubelet. */
const workerOf = (component: Component): string => (component === "containerd" ? "kubelet" : component);

/** Which rounds are meant; undefined: of any. */
interface Scope {
  readonly name: string;
  readonly host: string | undefined;
  readonly loop: string | undefined;
}

function ringsIn(log: RoundLog, { name, host, loop }: Scope): Ring[] {
  const ids =
    host === undefined ? [...log.rings.keys()].filter((id) => id.endsWith(`/${name}`)) : [`${host}/${name}`];
  return ids.flatMap((id) =>
    [...(log.rings.get(id) ?? [])].flatMap(([own, ring]) => (own === (loop ?? own) ? ring : [])),
  );
}

function roundsIn(log: RoundLog, scope: Scope, time: number): Round[] {
  const all = new Set(ringsIn(log, scope).flatMap(({ rounds, quiet }) => [...rounds, ...quiet]));
  return [...all].filter(({ at }) => at <= time).toSorted((a, b) => a.at - b.at);
}

/** Who decided, and not who carried it out. */
const originOf = (round: Round): Round =>
  round.caller && readerOf(round.caller) ? originOf(round.caller) : round;

/** The round that brought a fact about. For what a user did, the first one that came of it. */
const roundBehind = ({ behind, trail }: RoundLog, fact: number): Round | undefined =>
  behind.get(fact) ??
  [...behind.values(), ...(trail?.rounds ?? [])].find((round) => round.cause === fact && matters(round));

function roundById(log: RoundLog, scope: Scope, id: number): Round | undefined {
  const isIt = (round: Round): boolean => round.id === id;
  const near = roundsIn(log, scope, Infinity).find(isIt) ?? log.trail?.rounds.find(isIt);
  return near ?? [...log.behind.values()].map(originOf).find(isIt);
}

/** That of the last action; else the newest that did something. A quiet one only where there is no other. */
function usualRound(
  log: RoundLog,
  scope: Scope,
  time: number,
  ofAction: readonly Round[],
  firstLoop?: string,
): Round | undefined {
  const { name, host, loop } = scope;
  const own = ofAction.filter(
    ({ process, at, loop: its }) =>
      at <= time &&
      process.name === name &&
      (host ?? process.host.name) === process.host.name &&
      (loop ?? its) === its,
  );
  const stops = stopsAmong(preferring(own, (round) => !readerOf(round)?.isAside?.(round)));
  const known = roundsIn(log, { ...scope, loop: loop ?? firstLoop }, time);
  return (
    preferring(stops, (round) => round.loop === firstLoop).at(-1) ??
    preferring(preferring(known, matters), isPeoples).at(-1)
  );
}

function anyHost({ kernel }: Cluster, name: string): string {
  const kind = name === "kubelet" || name === "kube-proxy" ? "worker" : "master";
  const machines = [...kernel.network.hosts.values()].filter(
    (host) => host.kind === kind || host.kind === "master",
  );
  return (machines.find((host) => host.kind === kind && host.powered) ?? machines[0])?.name ?? "";
}

const stopAt = ({ process: { name, host }, loop, id }: Round): TrailStop[] =>
  isComponent(name) ? [{ component: name, host: host.name, loop, round: id }] : [];

/** @returns null where no rounds are noted */
export function lookInside(cluster: Cluster, asked: InsideQuery, isUnsettled = false): InsideView | null {
  const { kernel, recorded } = cluster;
  const log = kernel.rounds;
  if (!log) return null;
  recorded.refresh();
  const told = asked.behind && roundBehind(log, asked.behind.fact);
  const [origin] = told ? stopAt(originOf(told)) : [];
  const query = { ...asked, ...origin };
  const { component, detail = "" } = query;
  const reader = READERS[COMPONENTS[component]];
  const name = workerOf(component);
  log.watched = name;
  const time = Math.min(query.at ?? Infinity, kernel.now);
  const until = query.behind?.at ?? time;
  const leader = firstPart(leaderOf(cluster, name) ?? "");
  const chosen = query.host ?? (leader === "" ? undefined : leader);
  const scope = { name, host: reader.isShared ? undefined : chosen, loop: query.loop };
  const ofAction = roundsOfAction(kernel);
  const firstLoop = reader.firstLoop?.(name);
  const round =
    query.round === undefined
      ? usualRound(log, scope, until, ofAction, firstLoop)
      : roundById(log, scope, query.round);
  const host = chosen ?? round?.process.host.name ?? anyHost(cluster, name);
  const loop = round?.loop ?? query.loop ?? firstLoop ?? "";
  const shown = { name, host: reader.isShared ? undefined : host, loop };
  const rounds = roundsIn(log, shown, time);
  const isPast = time < kernel.now;
  const process = isPast ? undefined : kernel.network.hosts.get(host)?.processes.get(name);
  return {
    component,
    host,
    loop,
    time,
    isPast,
    leader,
    isUnsettled,
    round: round && headOf(round),
    isForgotten:
      !round &&
      (query.round !== undefined || ringsIn(log, shown).some(({ forgottenAt }) => forgottenAt >= 0)),
    quietRounds: process?.quietRounds ?? 0,
    stale: process && staleCopyOf(cluster, process),
    picture: reader.picture({
      cluster,
      host,
      name,
      process,
      loop,
      detail,
      time,
      round,
      rounds: round && !rounds.includes(round) ? [round, ...rounds] : rounds,
    }),
    trail: query.withTrail ? trailOf(ofAction).flatMap(stopAt) : [],
  };
}

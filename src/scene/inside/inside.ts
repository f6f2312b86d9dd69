/** Builds the inside view of a component: finds the requested round and passes it to the component's reader. */
import { COMPONENTS, USER_CONTROLLER, type Component } from "../../shared/contracts/components";
import { firstPart } from "../../shared/text/path";
import type { Cluster } from "../../cluster/cluster";
import type { Host } from "../../machine/kernel/host";
import type { Round } from "../../machine/kernel/round";
import { ROUND_LOG_LIMITS, type RoundRing, type RoundLog } from "../../machine/kernel/round-log";
import { leaderOf } from "../narration/path";
import { roundBehind } from "./caption-round";
import { electionOf } from "./election";
import { successfulRetryOf } from "./controller";
import { customView } from "./custom-view";
import { backlogOf, faultsAffecting } from "./faults";
import { headOf } from "./reader";
import { componentOf, isSignificantRound, readerOf, READERS } from "./readers";
import { staleCacheOf } from "./stale-cache";
import { isUserNamespaceRound, preferring, roundsOfAction, stopsAmong, trailOf } from "./trail";
import { trailStopOf } from "./trail-stop";
import type { InsideQuery, InsideView } from "./types";

/** containerd's work is recorded in its kubelet's rounds. */
const roundOwnerOf = (component: Component): string => (component === "containerd" ? "kubelet" : component);

/** A filter for rounds; undefined fields match any value. */
interface Scope {
  readonly name: string;
  readonly host: string | undefined;
  readonly loop: string | undefined;
  readonly since?: number | undefined;
}

function ringsIn(log: RoundLog, { name, host, loop }: Scope): RoundRing[] {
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

/** Follows callers back to the round that made the decision. */
const originOf = (round: Round): Round =>
  round.caller && readerOf(round.caller) ? originOf(round.caller) : round;

function roundById(log: RoundLog, scope: Scope, id: number): Round | undefined {
  const isIt = (round: Round): boolean => round.id === id;
  if (log.shown?.id === id) return log.shown;
  const near =
    roundsIn(log, scope, Infinity).find(isIt) ?? log.trails.flatMap(({ rounds }) => rounds).find(isIt);
  return near ?? [...log.heartbeatChecks.values(), ...log.roundByFact.values()].map(originOf).find(isIt);
}

/** Prefers the last action's round or a later urgent one, then the newest that did work, and then a quiet one. */
function defaultRound(
  log: RoundLog,
  scope: Scope,
  time: number,
  ofAction: readonly Round[],
  firstLoop?: string,
): Round | undefined {
  const { name, host, loop, since = 0 } = scope;
  const own = ofAction.filter(
    ({ process, at, loop: its }) =>
      at <= time &&
      at >= since &&
      process.name === name &&
      (host ?? process.host.name) === process.host.name &&
      (loop ?? its) === its,
  );
  const stops = stopsAmong(preferring(own, (round) => !readerOf(round)?.isAside?.(round)));
  const known = roundsIn(log, { ...scope, loop: loop ?? firstLoop }, time);
  const stop = preferring(stops, (round) => round.loop === firstLoop).at(-1);
  const urgent = known.findLast(
    (round) => round.at >= (stop?.at ?? since) && readerOf(round)?.isUrgent?.(round),
  );
  // With `since`, the learner is waiting for their action's round, so do not show background work.
  if (since > 0 && !stop) return urgent;
  if (stop) return urgent ?? successfulRetryOf(stop, own) ?? stop;
  return preferring(preferring(known, isSignificantRound), isUserNamespaceRound).at(-1);
}

/** The round of the newest earlier action that reached the component since `scope.since`. */
function earlierActionRound(
  { kernel }: Cluster,
  scope: Scope,
  time: number,
  firstLoop?: string,
): Round | undefined {
  const log = kernel.rounds;
  if (!log || !scope.since) return undefined;
  for (let age = 1; (log.trails[age]?.at ?? -1) >= scope.since; age++) {
    const round = defaultRound(log, scope, time, roundsOfAction(kernel, age).rounds, firstLoop);
    if (round) return round;
  }
  return undefined;
}

function anyHost({ kernel }: Cluster, name: string): string {
  const kind = name === "kubelet" || name === "kube-proxy" ? "worker" : "master";
  const machines = [...kernel.network.hosts.values()].filter(
    (host) => host.kind === kind || host.kind === "master",
  );
  return (machines.find((host) => host.kind === kind && host.powered) ?? machines[0])?.name ?? "";
}

function placeOf(round: Round): InsideQuery[] {
  const component = componentOf(round);
  return component ? [{ component, host: round.process.host.name, loop: round.loop, round: round.id }] : [];
}

/** Resolves a query's caption to its round, and drops an unknown loop. */
function resolveQuery(cluster: Cluster, log: RoundLog, input: InsideQuery): InsideQuery {
  const { behind, host = anyHost(cluster, input.component) } = input;
  const captionRound = behind && roundBehind(cluster, log, behind, host);
  const [origin] = captionRound ? placeOf(originOf(captionRound)) : [];
  if (origin) return { ...input, ...origin };
  if (behind?.topic?.kind === "stale-rule") return { detail: cluster.machines.users.service, ...input };
  const { component: name, loop = "" } = input;
  if (name === USER_CONTROLLER) return input;
  const loops = READERS[COMPONENTS[name]].loops?.(name);
  const isKnown = loops && (loops.includes(loop) || ringsIn(log, { name, host: undefined, loop }).length > 0);
  return isKnown ? input : { ...input, loop: undefined };
}

/** Given that no round was found, true if it may have been evicted from the log. */
function wasEvicted(log: RoundLog, { round, behind, since }: InsideQuery, scope: Scope): boolean {
  if (round !== undefined) return true;
  if (!behind) return !since && ringsIn(log, scope).some(({ forgottenAt }) => forgottenAt >= 0);
  if (behind.topic) return false;
  const [oldest = 0] = log.roundByFact.keys();
  return log.roundByFact.size >= ROUND_LOG_LIMITS.facts && behind.fact < oldest;
}

function faultsOf(
  cluster: Cluster,
  host: Host | undefined,
  component: Component,
): Pick<InsideView, "isFrozen" | "backlog" | "faults"> {
  const { hangs = false, frozen = false } = host?.processes.get(component) ?? {};
  return {
    isFrozen: hangs || frozen,
    backlog: host && backlogOf(cluster, host, component),
    faults: host?.powered ? faultsAffecting(host, roundOwnerOf(component)) : [],
  };
}

/** @returns null if rounds are not recorded */
export function lookInside(cluster: Cluster, input: InsideQuery, isUnsettled = false): InsideView | null {
  const { kernel, recorded } = cluster;
  const log = kernel.rounds;
  if (!log) return null;
  recorded.refresh();
  const query = resolveQuery(cluster, log, input);
  const { component } = query;
  if (component === USER_CONTROLLER) {
    const anywhere = { name: component, host: undefined, loop: undefined };
    return customView(cluster, log, query, query.round ? roundById(log, anywhere, query.round) : undefined);
  }
  return componentView(cluster, log, { ...query, component }, isUnsettled);
}

function componentView(
  cluster: Cluster,
  log: RoundLog,
  query: InsideQuery & { readonly component: Component },
  isUnsettled: boolean,
): InsideView {
  const { kernel } = cluster;
  const { component, detail = "" } = query;
  const reader = READERS[COMPONENTS[component]];
  const name = roundOwnerOf(component);
  log.watched = name;
  const time = Math.min(query.at ?? Infinity, kernel.now);
  const isPast = time < kernel.now;
  const leader = isPast ? "" : firstPart(leaderOf(cluster, name) ?? "");
  const chosen = query.host ?? (leader === "" ? undefined : leader);
  const scope = { name, host: reader.isShared ? undefined : chosen, loop: query.loop, since: query.since };
  const ofAction = roundsOfAction(
    kernel,
    Math.max(
      0,
      log.trails.findIndex(({ at }) => at <= time),
    ),
  );
  const firstLoop = reader.firstLoop?.(name);
  // Never substitute another round for that of a caption.
  const findDefault = (): Round | undefined =>
    query.behind
      ? undefined
      : (defaultRound(log, scope, time, ofAction.rounds, firstLoop) ??
        earlierActionRound(cluster, scope, time, firstLoop));
  const round = query.round === undefined ? findDefault() : roundById(log, scope, query.round);
  log.shown = round;
  // Any member can show a shared round, so one that runs is preferred.
  const owner = reader.isShared && !isPast && !round?.process.alive ? undefined : round?.process;
  const host = chosen ?? owner?.host.name ?? anyHost(cluster, name);
  const loop = round?.loop ?? query.loop ?? firstLoop ?? "";
  const shown = { name, host: reader.isShared ? undefined : host, loop };
  const kept = roundsIn(log, shown, time);
  const rounds = round && !kept.includes(round) ? [round, ...kept] : kept;
  const machine = isPast ? undefined : kernel.network.hosts.get(host);
  const process = machine?.processes.get(name);
  const trail = query.withTrail ? trailOf(kernel, ofAction, isUnsettled) : undefined;
  return {
    component,
    host,
    loop,
    time,
    isPast,
    leader,
    round: round && headOf(round),
    isForgotten: !round && wasEvicted(log, query, shown),
    topic: query.behind?.topic?.kind,
    election: electionOf(cluster, query),
    ...faultsOf(cluster, machine, component),
    quietRounds: process?.quietRounds ?? 0,
    stale: process && staleCacheOf(cluster, process),
    picture: reader.picture({ cluster, host, name, process, loop, detail, time, round, rounds }),
    trail: trail?.stops.flatMap((stop) => trailStopOf(cluster, stop)) ?? [],
    trailState: trail?.state ?? "over",
  };
}

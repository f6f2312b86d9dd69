/** Selects a round of the user's controller. The rounds of all its past and present pods form one list. */
import { USER_CONTROLLER, type InsidePlace } from "../../shared/contracts/components";
import { CONTROLLER_LOOP } from "../../shared/contracts/controller";
import type { Cluster } from "../../cluster/cluster";
import { controllerActivityOf, type RecordedCall } from "../../cluster/custom-controller/activity";
import type { Round } from "../../machine/kernel/round";
import { ROUND_LOG_LIMITS, type RoundLog } from "../../machine/kernel/round-log";
import { customPicture, customReader, isWrite, reconcileOf } from "./custom";
import { faultsAffecting } from "./faults";
import { headOf } from "./reader";
import { staleCacheOf } from "./stale-cache";
import { isUserNamespaceRound, preferring } from "./trail";
import type { InsideQuery, InsideView } from "./types";

/** Trails retain an action's first rounds, which a hot loop soon evicts from its ring. */
function knownRounds({ rings, trails, shown }: RoundLog, time: number): Round[] {
  const own = [...rings.values()].flatMap((loops) => loops.get(CONTROLLER_LOOP) ?? []);
  const all = [...own, ...trails].flatMap(({ rounds }) => rounds).concat(shown ?? []);
  const rounds = new Set(all.filter(({ loop, at }) => loop === CONTROLLER_LOOP && at <= time));
  return [...rounds].toSorted((a, b) => a.at - b.at || a.id - b.id);
}

/** Above this number of rounds with writes, the view shows the newest round instead of the first. */
const MAX_WRITING_ROUNDS = 8;

const hasWritten = (round: Round, time: number): boolean =>
  reconcileOf(round)?.calls.some(
    ({ result, endedAt = 0 }) => result.type === "written" && endedAt <= time,
  ) === true;

/**
 * Selects the first round of the latest action that triggered any, or the newest round if the controller keeps writing.
 */
function defaultRound(
  { trails }: RoundLog,
  rounds: readonly Round[],
  time: number,
): { readonly round: Round | undefined; readonly followsNewest: boolean } {
  const newest = rounds.at(-1)?.at ?? -1;
  const since = trails.find(({ at }) => at <= newest)?.at ?? newest;
  const reactions = rounds.filter(({ at }) => at >= since);
  const writing = reactions.filter((round) => hasWritten(round, time));
  if (writing.length > MAX_WRITING_ROUNDS) return { round: writing.at(-1), followsNewest: true };
  const [round] = preferring(preferring(reactions, customReader.matters), isUserNamespaceRound);
  return { round, followsNewest: false };
}

/** Finds the latest call at or before `at`, preferably from `line`. Among simultaneous calls, prefers a write. */
function findCall(
  rounds: readonly Round[],
  { at, line }: NonNullable<InsidePlace["call"]>,
): { readonly round: Round; readonly call: RecordedCall } | undefined {
  const calls = rounds
    .flatMap((round) => reconcileOf(round)?.calls.map((call) => ({ round, call })) ?? [])
    .filter(({ call }) => call.at <= at)
    .toSorted((a, b) => a.call.at - b.call.at || Number(isWrite(a.call)) - Number(isWrite(b.call)));
  return calls.findLast(({ call }) => call.line === line) ?? calls.at(-1);
}

/** @param requested the round that the query names, if the caller found it */
export function customView(
  cluster: Cluster,
  log: RoundLog,
  query: InsideQuery,
  requested: Round | undefined,
): InsideView {
  const { now } = cluster.kernel;
  const { detail = "" } = query;
  const time = Math.min(query.at ?? Infinity, now);
  const isPast = time < now;
  const known = knownRounds(log, time);
  const instances = controllerActivityOf(cluster.kernel).instances.filter(
    ({ startedAt }) => startedAt <= time,
  );
  const chosen = instances.find(({ pod, process }) => pod === detail && process.alive);
  const current = chosen ?? instances.at(-1);
  const candidates = known.filter((one) => {
    const { pod, source } = reconcileOf(one)?.instance ?? {};
    return chosen ? pod === chosen.pod : !current || source === current.source;
  });
  const found = query.call && findCall(known, query.call);
  const fallback = query.round === undefined && !found ? defaultRound(log, candidates, time) : undefined;
  const round =
    query.round === undefined
      ? (found ?? fallback)?.round
      : (known.find(({ id }) => id === query.round) ?? requested);
  log.shown = round;
  const process = [round?.process, current?.process].find((one) => !isPast && one?.alive);
  const recent = known.slice(-ROUND_LOG_LIMITS.rounds);
  const rounds = round && !recent.includes(round) ? [round, ...recent] : recent;
  const loop = CONTROLLER_LOOP;
  const context = { cluster, host: "", name: USER_CONTROLLER, process, loop, detail, time, round, rounds };
  const picture = { ...customPicture(context, found?.call), followsNewest: fallback?.followsNewest === true };
  return {
    component: USER_CONTROLLER,
    host: round?.process.host.name ?? picture.status?.host ?? "",
    loop,
    time,
    isPast,
    leader: "",
    round: round && headOf(round),
    isForgotten: !round && query.round !== undefined,
    isFrozen: picture.status?.state === "frozen",
    backlog: undefined,
    faults: process ? faultsAffecting(process.host, process.name) : [],
    quietRounds: 0,
    stale: process && staleCacheOf(cluster, process),
    picture,
    trail: [],
    trailState: "over",
  };
}

/** The way of the user's last action through the components, in the order of causes. */
import type { Kernel } from "../../sim/kernel/kernel";
import type { Round } from "../../sim/kernel/round";
import { SECOND } from "../../sim/kernel/time";
import { matters, readerOf } from "./readers";

/** After such a pause a component that works again has something new to show. */
const PAUSE = 20 * SECOND;
const MOST_STOPS = 16;
/** All writes pass these: they are shown the first time. */
const ONCE: ReadonlySet<string> = new Set(["kube-apiserver", "etcd"]);

/** All of them, if none is so. */
export function preferring(rounds: readonly Round[], isSo: (round: Round) => boolean): readonly Round[] {
  const found = rounds.filter(isSo);
  return found.length > 0 ? found : rounds;
}

export const isPeoples = ({ subject }: Round): boolean => !subject.startsWith("kube-system/");

/**
 * The rounds that matter and follow from the last action. What a fault brings about, time alone seems to have done:
 * nobody is told that a machine is gone. So after a fault all rounds count.
 */
export function roundsOfAction({ rounds: log, trace }: Kernel): readonly Round[] {
  if (!log?.trail) return [];
  const { fact, rounds } = log.trail;
  const caused = new Set([fact]);
  for (const { id, cause } of trace.factsAfter(fact)) if (caused.has(cause)) caused.add(id);
  const all = rounds.filter(matters);
  const first = all.find(({ cause }) => cause === fact);
  const isRequest = first?.process.name === "kube-apiserver" && first.caller === undefined;
  return isRequest ? all.filter(({ cause }) => caused.has(cause)) : all;
}

/** The first round of each loop, and after a long pause the next first ones. */
export function stopsAmong(rounds: readonly Round[]): readonly Round[] {
  const stops: Round[] = [];
  const lastAt = new Map<string, number>();
  for (const round of preferring(rounds, isPeoples)) {
    const { process, loop, at } = round;
    const key = `${process.name} ${loop}`;
    const last = lastAt.get(key);
    if (last === undefined || (at - last > PAUSE && !ONCE.has(process.name))) stops.push(round);
    lastAt.set(key, at);
  }
  return stops;
}

export const trailOf = (rounds: readonly Round[]): readonly Round[] =>
  stopsAmong(rounds.filter((round) => !readerOf(round)?.isAside?.(round))).slice(0, MOST_STOPS);

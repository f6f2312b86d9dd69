/** Shortens the long machine names of cloud providers for display. Requests to the cluster use the full name. */
import type { MachineSpec } from "../../shared/contracts/machine-spec";

/** Longer names are reduced to their distinguishing part. */
const MAX_LENGTH = 16;
const MIN_LENGTH = 3;

type Shorten = (name: string) => string;

/** Drops the domain and the `ip-` prefix that AWS adds. */
const beforeDot: Shorten = (name) => (name.split(".", 1)[0] ?? name).replace(/^ip-(?=\d+-)/, "");

/** Keeps the last `count` segments, or more if needed to reach `MIN_LENGTH`. */
function lastParts(count: number): Shorten {
  return (name) => {
    const parts = beforeDot(name).split("-");
    for (let n = count; n < parts.length; n++) {
      const last = parts.slice(-n).join("-");
      if (last.length >= MIN_LENGTH) return last;
    }
    return parts.join("-");
  };
}

const STRATEGIES: readonly Shorten[] = [beforeDot, lastParts(4), lastParts(3), lastParts(2), lastParts(1)];

/** Maps each full name to the longest form that is short enough and still unique. */
export function shortNames(names: readonly string[]): ReadonlyMap<string, string> {
  const none = new Map<string, string>();
  let best = none;
  for (const shorten of STRATEGIES) {
    const short = new Map(names.map((name) => [name, shorten(name)]));
    if (new Set(short.values()).size < short.size) return best;
    best = short;
    if ([...short.values()].every(({ length }) => length <= MAX_LENGTH)) return best;
  }
  return best;
}

interface Named {
  readonly machines?: readonly MachineSpec[];
}

const cache = new WeakMap<readonly MachineSpec[], (text: string) => string>();

/** Returns a function that replaces every full machine name in a text with its short name. */
export function withShortNames({ machines }: Named): (text: string) => string {
  if (!machines) return (text) => text;
  const cached = cache.get(machines);
  if (cached) return cached;
  // Longest first, because one name can be a prefix of another.
  const names = [...shortNames(machines.map(({ name }) => name))].sort(([a], [b]) => b.length - a.length);
  const replaceNames = (text: string): string =>
    names.reduce((result, [name, short]) => result.replaceAll(name, short), text);
  cache.set(machines, replaceNames);
  return replaceNames;
}

/** Counts how a rule's requests were actually divided among its weighted backends. */
import type { Card, Link } from "./drawing";

export interface Share {
  readonly count: number;
  /** The requests to all backends of the rule. */
  readonly total: number;
}

/**
 * Calls are counted for each Service, so a split is unknown if another rule leads to one of its Services.
 * @returns by the index of a rule
 */
export function sharesOf({ key, rules = [] }: Card, links: readonly Link[]): readonly (Share | undefined)[] {
  const counts = new Map(
    links.flatMap(({ from, rule, call }) => (from === key && call ? [[rule, call.total]] : [])),
  );
  const [uses, totals] = [new Map<string | undefined, number>(), new Map<number, number>()];
  for (const { to } of rules) uses.set(to, (uses.get(to) ?? 0) + 1);
  for (const [index, { split, to }] of rules.entries()) {
    const count = uses.get(to) === 1 ? (counts.get(index) ?? 0) : Number.NaN;
    if (split) totals.set(split.group, (totals.get(split.group) ?? 0) + count);
  }
  return rules.map(({ split }, index) => {
    const total = split && totals.get(split.group);
    return total ? { count: counts.get(index) ?? 0, total } : undefined;
  });
}

import { expect, it } from "vitest";
import type { RouteRule } from "../../../../scene/application/types";
import type { Card, Link } from "./drawing";
import { sharesOf } from "./split";

const rule = (to: string, group?: number): RouteRule => ({
  host: "",
  match: "/",
  to,
  split: group === undefined ? undefined : { weight: 1, group },
});

function shares(rules: readonly RouteRule[], totals: readonly number[]): (string | undefined)[] {
  const card: Card = { key: "r", id: "r", role: "route", kind: "", name: "", lines: [], notes: [], rules };
  const links = totals.map((total, index): Link => {
    const ends = { from: "r", to: rules[index]?.to ?? "", rule: index };
    const call = { ...ends, total, failed: 0, perSecond: 1, state: "ok" } as const;
    return { ...ends, meaning: "request", state: "ok", call };
  });
  return sharesOf(card, links).map((share) => share && `${share.count}/${share.total}`);
}

it("counts each rule's split by itself, and a backend without calls as zero", () => {
  const rules = [rule("a", 0), rule("b", 0), rule("c"), rule("d", 2), rule("e", 2)];
  expect(shares(rules, [9, 1, 50, 4])).toEqual(["9/10", "1/10", undefined, "4/4", "0/4"]);
});

it("counts no split without requests, or if another rule leads to one of its Services", () => {
  expect(shares([rule("a", 0), rule("b", 0)], [])).toEqual([undefined, undefined]);
  expect(shares([rule("a", 0), rule("b", 0), rule("b")], [9, 30])).toEqual([undefined, undefined, undefined]);
});

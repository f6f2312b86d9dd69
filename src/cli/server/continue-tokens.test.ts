import { expect, it } from "vitest";
import { ContinueTokens } from "./continue-tokens";

const GONE = { metadata: { continue: "rest" } };

it("lets clients continue for five minutes of wall time", () => {
  let wall = 0;
  const pages = new ContinueTokens(() => wall);
  expect(pages.replacementFor("next", GONE)).toBeUndefined();
  pages.record({ metadata: { continue: "next" } });
  for (const list of [null, {}, { metadata: null }, { metadata: { continue: "" } }]) pages.record(list);
  wall = 5 * 60_000;
  expect(pages.replacementFor("next", GONE)).toBe("rest");
  expect(pages.replacementFor("next", { metadata: {} })).toBeUndefined();
  expect(pages.replacementFor("", GONE)).toBeUndefined();
  wall++;
  expect(pages.replacementFor("next", GONE)).toBeUndefined();
});

it("remembers the last 1,000 tokens", () => {
  const pages = new ContinueTokens(() => 0);
  for (let i = 0; i <= 1000; i++) pages.record({ metadata: { continue: `p${i}` } });
  expect([pages.replacementFor("p0", GONE), pages.replacementFor("p1", GONE)]).toEqual([undefined, "rest"]);
});

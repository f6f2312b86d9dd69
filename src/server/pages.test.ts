import { expect, it } from "vitest";
import { Pages } from "./pages";

const GONE = { metadata: { continue: "rest" } };

it("lets clients continue for five minutes of wall time", () => {
  let wall = 0;
  const pages = new Pages(() => wall);
  expect(pages.instead("next", GONE)).toBeUndefined();
  pages.note({ metadata: { continue: "next" } });
  for (const list of [null, {}, { metadata: null }, { metadata: { continue: "" } }]) pages.note(list);
  wall = 5 * 60_000;
  expect(pages.instead("next", GONE)).toBe("rest");
  expect(pages.instead("next", { metadata: {} })).toBeUndefined();
  expect(pages.instead("", GONE)).toBeUndefined();
  wall++;
  expect(pages.instead("next", GONE)).toBeUndefined();
});

it("remembers the last 1,000 tokens", () => {
  const pages = new Pages(() => 0);
  for (let i = 0; i <= 1000; i++) pages.note({ metadata: { continue: `p${i}` } });
  expect([pages.instead("p0", GONE), pages.instead("p1", GONE)]).toEqual([undefined, "rest"]);
});

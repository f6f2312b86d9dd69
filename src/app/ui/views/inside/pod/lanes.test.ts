import { expect, it } from "vitest";
import { atEqualAge, type Lane } from "./lanes";
import { comparedName } from "./query";

const LANE: Lane = {
  id: "app",
  kind: "container",
  name: "app",
  marks: [],
  bars: [
    { kind: "pull", from: 101, to: 105, text: "Pull", tone: "busy" },
    { kind: "running", from: 105, to: undefined, text: "Running", tone: "good" },
  ],
};
const OTHER = { namespace: "default", name: "other", createdAt: 100, time: 110 };

it.each([
  { age: "older", createdAt: 90, bars: ["91-95", "95-100"] },
  { age: "younger", createdAt: 107, bars: ["108-110"] },
])("lines up another pod's bars with the ages of a pod that is $age", ({ createdAt, bars }) => {
  const [lane] = atEqualAge([LANE], OTHER, { ...OTHER, name: "own", createdAt });
  expect(lane).toMatchObject({ name: "other", pod: "default/other" });
  expect(lane?.bars.map(({ from, to }) => `${from}-${to}`)).toEqual(bars);
});

it("compares a pod only with another pod of its namespace", () => {
  const target = { namespace: "shop", name: "web" };
  expect(comparedName(target, ["web", "shop/web", "test/api"])).toBeUndefined();
  expect(comparedName(target, ["web", "shop/api"])).toBe("api");
});

import { expect, it } from "vitest";
import { once, memoize } from "./memoize";

it("caches results, and clears the cache when it is full", () => {
  const calls: string[] = [];
  const length = memoize(2, (text: string) => calls.push(text) && text.length);
  expect(["a", "bb", "a", "ccc", "a"].map(length)).toEqual([1, 2, 1, 3, 1]);
  expect(calls).toEqual(["a", "bb", "ccc", "a"]);
});

it("once creates its value on the first call only", () => {
  let count = 0;
  const thing = once(() => ({ number: ++count }));
  expect(count).toBe(0);
  expect([thing(), thing()]).toEqual([{ number: 1 }, { number: 1 }]);
});

import { expect, it } from "vitest";
import { once, remembered } from "./remembered";

it("caches results, and clears the cache when it is full", () => {
  const asked: string[] = [];
  const length = remembered(2, (text: string) => asked.push(text) && text.length);
  expect(["a", "bb", "a", "ccc", "a"].map(length)).toEqual([1, 2, 1, 3, 1]);
  expect(asked).toEqual(["a", "bb", "ccc", "a"]);
});

it("once creates its value on the first call only", () => {
  let made = 0;
  const thing = once(() => ({ number: ++made }));
  expect(made).toBe(0);
  expect([thing(), thing()]).toEqual([{ number: 1 }, { number: 1 }]);
});

import { expect, it } from "vitest";
import { stepFrom } from "./load";

it.each([
  [0, undefined, 10],
  [10, 0, 50],
  [75, 50, 100],
  [200, 100, 400],
  [400, 200, undefined],
  [1000, 400, undefined],
])("steps from %i requests a second down to %s, and up to %s", (rate, less, more) => {
  expect([stepFrom(rate, -1), stepFrom(rate, 1)]).toEqual([less, more]);
});

import { expect, it } from "vitest";
import { own } from "./own";

it.each(["constructor", "toString", "hasOwnProperty", "__proto__"])(
  "returns own properties and ignores inherited ones: %s",
  (key) => {
    expect(own({}, key)).toBeUndefined();
    expect(own(Object.fromEntries([[key, "mine"]]), key)).toBe("mine");
  },
);

it("returns undefined for a missing record or value", () => {
  expect(own(undefined, "a")).toBeUndefined();
  expect(own(null, "a")).toBeUndefined();
  expect(own<number | undefined>({ a: undefined }, "a")).toBeUndefined();
});

import { expect, it } from "vitest";
import { Slots } from "./slots";

it("keeps a pod's slot stable and reuses the first free one", () => {
  const s = new Slots();
  expect(["a", "b", "c"].map((uid) => s.place(uid, "w"))).toEqual([0, 1, 2]);
  s.free("b");
  expect(s.place("a", "w")).toBe(0);
  expect(s.place("d", "w")).toBe(1);
  expect(s.place("e", "w")).toBe(3);
  expect(s.place("e", "other")).toBe(0);
  expect(s.place("f", "w")).toBe(3);
});

it("restores slots from a previous scene", () => {
  const s = new Slots({ a: ["w", 2], b: ["w", 0] });
  expect(["x", "b", "a", "y"].map((uid) => s.place(uid, "w"))).toEqual([1, 0, 2, 3]);
  s.free("b");
  expect(s.place("z", "w")).toBe(0);
});

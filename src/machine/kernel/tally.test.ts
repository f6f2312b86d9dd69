import { expect, it } from "vitest";
import { seededHash } from "./seeded-hash";
import { Tally } from "./tally";

it("counts each name separately", () => {
  const tally = new Tally();
  expect([tally.add("a"), tally.add("a"), tally.add("b"), tally.of("a"), tally.of("c")]).toEqual([
    0, 1, 0, 2, 0,
  ]);
});

it("evicts the least recently counted names, but never repeats a count", () => {
  const tally = new Tally(2);
  const issued = new Set<string>();
  for (let i = 0; i < 300; i++) issued.add(`${i % 7} ${tally.add(String(i % 7))}`);
  for (let i = 0; i < 100; i++) issued.add(`always ${tally.add("always")}`);
  expect(issued.size).toBe(400);
});

it("hashes similar texts to distinct, unbiased values that depend on the seed", () => {
  const found = new Set<string>();
  const ones = [0, 0, 0, 0];
  const texts = 20_000;
  for (let i = 0; i < texts; i++) {
    const four = seededHash(7, `/registry/pods/default/web-${i}`);
    found.add(four.slice(2).join());
    for (const [k, n] of four.entries()) for (let bit = 0; bit < 32; bit++) ones[k]! += (n >>> bit) & 1;
  }
  expect(found.size).toBe(texts);
  for (const count of ones) expect(Math.abs(count / (texts * 16) - 1)).toBeLessThan(0.01);
  expect(seededHash(8, "a")).not.toEqual(seededHash(7, "a"));
});

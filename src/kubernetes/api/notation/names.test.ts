import { describe, expect, it } from "vitest";
import { deepEqual } from "../../../shared/data/deep-equal";
import { generateName, nthSuffix, podTemplateHash, randomSuffix } from "./names";

const counter = (): ((bound: number) => number) => {
  let n = 0;
  return (bound) => n++ % bound;
};

describe("random names", () => {
  it("draws from the alphabet without vowels", () => {
    expect(randomSuffix(counter(), 27)).toBe("bcdfghjklmnpqrstvwxz2456789");
  });
  it("truncates long prefixes to fit a DNS label", () => {
    expect(generateName("web-", counter())).toBe("web-bcdfg");
    expect(generateName("x".repeat(80), counter())).toHaveLength(63);
  });
});

describe("nthSuffix", () => {
  const keys = [4_123_456_789, 3, 2_000_000_000, 99] as const;

  it("generates unique suffixes, with dissimilar consecutive values", () => {
    const made = Array.from({ length: 50_000 }, (_, n) => randomSuffix(nthSuffix(keys, n)));
    expect(new Set(made).size).toBe(made.length);
    for (let place = 0; place < 5; place++) {
      const same = made.filter((text, n) => text[place] === made[n + 1]?.[place]).length;
      expect(same / made.length).toBeLessThan(0.08);
    }
  });

  it("repeats only after exhausting all suffixes", () => {
    const all = 14_348_907;
    expect(randomSuffix(nthSuffix(keys, all + 5))).toBe(randomSuffix(nthSuffix(keys, 5)));
    expect(randomSuffix(nthSuffix(keys, all - 1))).not.toBe(randomSuffix(nthSuffix(keys, all)));
  });
});

describe("podTemplateHash", () => {
  const template = {
    metadata: { labels: { a: "1", b: "2" } },
    spec: { containers: [{ name: "c", image: "i" }] },
  };

  it("ignores key order and empty fields", () => {
    const turned = {
      spec: { containers: [{ image: "i", name: "c" }] },
      metadata: { labels: { b: "2", a: "1" }, annotations: undefined },
    };
    expect(podTemplateHash(turned as never)).toBe(podTemplateHash(template));
  });

  it.each([
    ["image", { ...template, spec: { containers: [{ name: "c", image: "j" }] } }],
    ["order of a list", { ...template, spec: { containers: [{ name: "i", image: "c" }] } }],
    ["label", { ...template, metadata: { labels: { a: "1" } } }],
  ])("depends on the %s", (_what, other) => {
    expect(podTemplateHash(other)).not.toBe(podTemplateHash(template));
  });

  it("differs after a collision", () => {
    expect(podTemplateHash(template, 1)).not.toBe(podTemplateHash(template));
    expect(podTemplateHash(template, 1)).not.toBe(podTemplateHash(template, 2));
  });

  it("has only safe letters", () => {
    expect(podTemplateHash(template)).toMatch(/^[bcdfghjklmnpqrstvwxz2456789]{1,10}$/);
  });
});

describe("deepEqual", () => {
  it.each<[unknown, unknown, boolean]>([
    [{ a: 1, b: undefined }, { a: 1 }, true],
    [{ a: 1, b: null }, { a: 1 }, true],
    [null, undefined, true],
    [{ a: [1, { b: 2 }] }, { a: [1, { b: 2 }] }, true],
    [{ a: 1, b: 2 }, { b: 2, a: 1 }, true],
    [{ a: 1 }, { b: 1 }, false],
    [{ a: 1 }, { a: 1, b: 1 }, false],
    [[1, 2], [2, 1], false],
    [[], {}, false],
    [{}, null, false],
    ["1", 1, false],
    [{}, "x", false],
  ])("%j and %j: %s", (a, b, expected) => {
    expect(deepEqual(a, b)).toBe(expected);
    expect(deepEqual(b, a)).toBe(expected);
  });
});

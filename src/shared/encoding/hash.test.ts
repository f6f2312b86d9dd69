import { expect, it } from "vitest";
import { FNV_START, hex8, longHash, mixText, twoHashes } from "./hash";

it("matches the FNV-1a test vectors", () => {
  const hashOf = (text: string): string => hex8(mixText(FNV_START, text));
  expect(["", "a", "foobar"].map(hashOf)).toEqual(["811c9dc5", "e40c292c", "bf9cf968"]);
  expect(mixText(mixText(FNV_START, "foo"), "bar")).toBe(mixText(FNV_START, "foobar"));
});

it("gives similar strings hashes that differ in every 32-bit part", () => {
  const [a, b] = [longHash("web-1", 4), longHash("web-2", 4)];
  expect(a).toMatch(/^[0-9a-f]{32}$/);
  const parts = (text: string): string[] => text.match(/.{8}/g) ?? [];
  expect(parts(a).filter((part) => parts(b).includes(part))).toEqual([]);
  expect(new Set([...twoHashes("web-1"), ...twoHashes("web-2")]).size).toBe(4);
});

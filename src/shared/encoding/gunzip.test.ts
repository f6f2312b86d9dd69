import { constants, gzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { gunzip } from "./gunzip";

const TEXT = Array.from(
  { length: 3000 },
  (_, i) => `line ${(i * 7919) % 1013}: ${"ab".repeat(i % 200)}\n`,
).join("");

it.each([
  ["empty input", "", {}],
  ["a short text", "hello hello hello", {}],
  ["a long text", TEXT, { level: 9 }],
  ["fixed Huffman blocks", TEXT, { strategy: constants.Z_FIXED }],
  ["stored blocks", TEXT, { level: 0 }],
  ["highly repetitive input", "a".repeat(100_000), {}],
])("decompresses %s", (_, text, options) => {
  const found = gunzip(gzipSync(text, options), 1_000_000);
  expect(found?.isWhole).toBe(true);
  expect(Buffer.from(found?.bytes ?? []).toString()).toBe(text);
});

it("detects truncated, corrupt and oversized input", () => {
  const packed = gzipSync(TEXT);
  expect(gunzip(packed.subarray(0, 500), 1_000_000)?.isWhole).toBe(false);
  expect(gunzip(Uint8Array.of(1, 2, 3), 1_000_000)?.isWhole).toBe(false);
  expect(gunzip(Uint8Array.of(), 1_000_000)?.isWhole).toBe(false);
  expect(gunzip(packed, 1000)).toBeUndefined();
});

import { expect, it } from "vitest";
import { fc } from "../../testing/harness/property";
import { decodeBase64Url, decodeBytes, decodeLeniently, encodeBase64Url, encodeBytes } from "./base64";

it("agrees with Node's codec in both alphabets", () =>
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 20_000, size: "max" }), (bytes) => {
      const buffer = Buffer.from(bytes);
      const [standard, url, text] = [
        buffer.toString("base64"),
        buffer.toString("base64url"),
        buffer.toString("latin1"),
      ];
      expect([encodeBytes(bytes), encodeBase64Url(bytes), encodeBase64Url(text)]).toEqual([
        standard,
        url,
        url,
      ]);
      expect(Buffer.from(decodeBytes(standard)!).equals(buffer)).toBe(true);
      expect([decodeBase64Url(standard), decodeBase64Url(url)]).toEqual([text, text]);
    }),
    { numRuns: 30, examples: [[new Uint8Array()], [Uint8Array.of(255)]] },
  ));

it.each(["YQ", "YQ=", "-_-_", "YQ==YQ==", "Y==="])("accepts %j only leniently", (text) => {
  expect(decodeBytes(text)).toBeUndefined();
  expect(decodeLeniently(text)).toBeDefined();
});

it.each(["Y Q=", "YQä=", "YQ\n="])("rejects %j", (text) => {
  expect([decodeBytes(text), decodeLeniently(text)]).toEqual([undefined, undefined]);
});

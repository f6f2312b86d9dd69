import { expect, it } from "vitest";
import { md5 } from "../encoding/digests";
import { encodeBase64, utf8 } from "../encoding/base64";
import { apr1, bySha, isLetIn } from "./passwords";

it("matches openssl's hashes", () => {
  expect(md5(utf8("abc".repeat(30)))).toBe("daa54284568d250dde2cc8578c2e116a");
  expect(apr1("bar", "OFG3Xybp")).toBe("$apr1$OFG3Xybp$ckL0FHDAkoXYIlH9.cysT0");
  expect(bySha("bar")).toBe("{SHA}Ys23Ag/5IOWqZCw9QGaVDdHwH00=");
});

it.each([
  ["foo:bar", true],
  ["foo:baz", false],
  ["other:bar", false],
  ["", false],
])("authenticates %j: %s", (credentials, isIn) => {
  expect(isLetIn(`a:b\nfoo:${apr1("bar", "x")}\n`, `Basic ${encodeBase64(credentials)}`)).toBe(isIn);
});

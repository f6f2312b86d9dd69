import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { md5, sha1, sha256, sha512 } from "./digests";

it.each([0, 1, 55, 56, 63, 64, 65, 1000])("matches node:crypto for %d bytes", (length) => {
  const bytes = Uint8Array.from({ length }, (_, i) => (i * 7) % 256);
  for (const [name, digest] of Object.entries({ md5, sha1, sha256, sha512 }))
    expect(digest(bytes)).toBe(createHash(name).update(bytes).digest("hex"));
});

import { expect, it } from "vitest";
import { withHangingIndent } from "./hanging-indent";

it("continues a long value below its key, or below the aligned values", () => {
  expect(withHangingIndent("  path: /var/run/secrets\n  ID:   0123456789abcdef\n", 20)).toBe(
    "  path: /var/run/sec\n    rets\n  ID:   0123456789ab\n        cdef\n",
  );
});

it("leaves a table's rows, short lines and colored lines as they are", () => {
  const output = "web-1   1/1   Running   0   31s\n  a: b\n  \u001B[31mimage: registry/web\u001B[0m";
  expect(withHangingIndent(output, 20)).toBe(output);
});

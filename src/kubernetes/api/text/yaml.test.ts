import { expect, it } from "vitest";
import { readYaml } from "./yaml";

it.each([
  ["a: b\n\tc: d\n", "line 2: found a tab character that violates indentation"],
  ["a:\n\tb: c\n", "line 2: found character that cannot start any token"],
  ["a:\n  b: c\n\t\n  d: e\n", "line 3: found a tab character that violates indentation"],
  ["a: 'b'\n \t# c\n", "line 2: found character that cannot start any token"],
  ["a:\n- \tb\n", "line 2: found character that cannot start any token"],
  ["a: [\n\t1\n\t]\n", "line 3: found a tab character that violates indentation"],
  ["a: |\n  \tb\n", "line 2: found a tab character where an indentation space is expected"],
  ["a:\n  : b\n", "line 1: did not find expected key"],
  ["a:\n  <<: 1\n", "map merge requires map or sequence of maps as the value"],
  ["a: !!int 1.5\n", "cannot decode !!float `1.5` as a !!int"],
  ["a: !!binary aGk\n", "!!binary value contains invalid base64 data"],
  ["a: '\u001B[0m'\n", "control characters are not allowed"],
  ["a: Gr\uDCC3\n", "invalid trailing UTF-8 octet"],
  ["a: {{ .x }}\n", 'invalid map key: map[interface {}]interface {}{".x":interface {}(nil)}'],
  ["a:\n  {{- include . | indent 2 }}\n", "line 1: did not find expected node content"],
  ["a: {b: c\nd: e\n", "line 1: did not find expected ',' or '}'"],
  ["a: [b\nc: d\n", "line 1: did not find expected ',' or ']'"],
  ["a:\n  - b\n  c: d\n", "line 2: did not find expected '-' indicator"],
  ["a:\n  b: c\n  - d\n", "line 2: did not find expected key"],
  ["a:\n  b:\n  - c: d\n   e: f\n", "line 3: did not find expected key"],
  ["a:\n  b:\n   - c: d\n    e: f\n", "line 3: did not find expected '-' indicator"],
  ["a:\n   b:\n  - c: d\n    e: f\n", "line 2: did not find expected key"],
  ["a:\n  b:\n  - c: |\n      d:\n   e: f\n", "line 4: did not find expected key"],
  ["a:\n  b:\n  - c: d\n    e:\n   - f: g\n", "line 4: did not find expected key"],
  ["a: b\n- c\n", "line 1: did not find expected key"],
  ["a: b\n  c: d\n", "line 2: mapping values are not allowed in this context"],
  ["a: *\n", "did not find expected alphabetic or numeric character"],
  ["a: |x\n  b\n", "did not find expected comment or line break"],
  [String.raw`a: "C:\Users"`, "did not find expected hexdecimal number"],
  ["```yaml\na: b\n```\n", "found character that cannot start any token"],
  ["a: 9007199254740993\n", "the number 9007199254740993 cannot be represented exactly"],
])("matches go-yaml's error for %j", (text, error) => {
  const read = readYaml(text);
  expect(read.ok ? read.value : read.error).toContain(`yaml: ${error}`);
});

it.each([
  ["a:\n  b: '[\n    {\n  ]'\n  c: 'd\n\ne'\n", { a: { b: "[ { ]", c: "d\ne" } }],
  ["a:\n  b: {\n  c: d\n}\n", { a: { b: { c: "d" } } }],
  ["a:\n  b: [\nc, d\n]\n", { a: { b: ["c", "d"] } }],
])("allows closing quotes and brackets at any indentation: %j", (text, value) => {
  expect(readYaml(text)).toMatchObject({ ok: true, value });
});

it.each([
  ["a:\tb\t# c\nd: e\n \t\nf: |\n  g\n  \th\n", { a: "b", d: "e", f: "g\n\th\n" }],
  ['{\n\t"a": [\n\t\t1\n\t]\n}\n', { a: [1] }],
  ['a: "1"# c\nb: [2]#d\nc: |#e\n  f\n', { a: "1", b: [2], c: "f\n" }],
  ["a: 1\n<<: [{a: 2}, {a: 3, b: 3, c: 3}]\nc: 4\n", { a: 2, b: 3, c: 4 }],
  ["[!!int '80', !!bool 'yes', !!float 1, !!str 1, !x 1, !!binary aGk=]", [80, true, 1, "1", "1", "hi"]],
])("reads tabs, comments, merges and tags as go-yaml does: %j", (text, value) => {
  expect(readYaml(text)).toEqual({ ok: true, value, duplicates: [] });
});

it("preserves keys named like Object.prototype properties", () => {
  const read = readYaml("a: {__proto__: x, constructor: w}\nb: &b {__proto__: z}\nc: {<<: *b}\n");
  const value = {
    a: { ["__proto__"]: "x", constructor: "w" },
    b: { ["__proto__"]: "z" },
    c: { ["__proto__"]: "z" },
  };
  expect(read).toEqual({ ok: true, value, duplicates: [] });
  expect(JSON.stringify(read)).toBe(JSON.stringify({ ok: true, value, duplicates: [] }));
});

it("rejects excessive alias expansion", () => {
  const lines = Array.from(
    { length: 12 },
    (_, i) =>
      `k${i}: &k${i} [${Array(9)
        .fill(i === 0 ? "x" : `*k${i - 1}`)
        .join()}]`,
  );
  expect(readYaml(lines.join("\n"))).toEqual({
    ok: false,
    error: "yaml: document contains excessive aliasing",
  });
});

it("reads plain scalars as go-yaml v2 does", () => {
  const text =
    "a: yes\nb: 0o17\nc: 017\nd: 1e3\ne: 2026-01-01\nf: '1'\ng: ~\nh: 1_000\ni: .5\nj: &x {k: v}\nl: {<<: *x, m: o}\n";
  expect(readYaml(text)).toEqual({
    ok: true,
    duplicates: [],
    value: {
      a: true,
      b: 15,
      c: 15,
      d: 1000,
      e: "2026-01-01",
      f: "1",
      g: null,
      h: 1000,
      i: 0.5,
      j: { k: "v" },
      l: { k: "v", m: "o" },
    },
  });
});

it("accepts large numbers in floating-point schema fields", () => {
  const read = readYaml("spec:\n  maximum: 9223372036854775807\n");
  expect(read).toMatchObject({ ok: true, value: { spec: { maximum: 2 ** 63 } } });
});

it.each(['a: "', '"', "a: '", "a: [", `a: [${"\n]".repeat(2)}`])("terminates on %j", (text) => {
  expect(readYaml(text).ok).toBe(false);
});

import { describe, expect, it } from "vitest";
import { Failure } from "../cli/failure";
import { readObjects } from "./documents";

const read = (text: string): unknown[] =>
  readObjects(text, "f").map((each) => (each instanceof Failure ? each.message : each.object));

describe("documents", () => {
  it.each<[text: string, objects: unknown[]]>([
    ["kind: A\n---\nkind: B\n", [{ kind: "A" }, { kind: "B" }]],
    ["---\n# nothing\n---\nkind: A\n", [{ kind: "A" }]],
    ['{"kind":"A"}\n{"kind":"B"}', [{ kind: "A" }, { kind: "B" }]],
    ["", []],
    [
      "[]",
      ['unable to decode "f": json: cannot unmarshal array into Go value of type unstructured.detector'],
    ],
    [
      "hello",
      ['unable to decode "f": json: cannot unmarshal string into Go value of type unstructured.detector'],
    ],
    [
      "a: b\n---\nkind: A",
      ['unable to decode "f": Object \'Kind\' is missing in \'{"a":"b"}\'', { kind: "A" }],
    ],
  ])("%j", (text, objects) => {
    expect(read(text)).toEqual(objects);
  });

  it.each([
    ["a: [\nb\n", "line 2: did not find expected ',' or ']'"],
    ["a: {b: c\n", "line 1: did not find expected ',' or '}'"],
    ["a: b\n c: d\n", "line 2: mapping values are not allowed in this context"],
    ["a: b\nc\nd: e\n", "line 3: could not find expected ':'"],
    ["\ta: b\n", "found character that cannot start any token"],
    ["a: @x\n", "found character that cannot start any token"],
    ['a: "b\n', "line 2: found unexpected end of stream"],
    ["a: *x\n", "unknown anchor 'x' referenced"],
  ])("rejects %j with go-yaml's error", (text, error) => {
    expect(read(text)).toEqual([`error parsing f: error converting YAML to JSON: yaml: ${error}`]);
  });

  it.each([
    [
      "kind: A\nmetadata: x\n",
      "unable to decode",
      "struct field metadataOnlyObject.metadata of type v1.ObjectMeta",
    ],
    [
      "kind: A\nmetadata: {name: 5}\n",
      "unable to decode",
      "struct field ObjectMeta.metadata.name of type string",
    ],
    [
      '{"a": 1, // b\n "c": 2}',
      "error parsing",
      "json: offset 10: invalid character '/' looking for beginning",
    ],
    ['{"a": 1', "error parsing", "unexpected EOF"],
  ])("rejects %j as an invalid object", (text, ...parts) => {
    for (const part of parts) expect(read(text)[0]).toContain(part);
  });

  it.each([
    ["hello", "invalid object to validate"],
    ["kind: 5\n", "[apiVersion not set, kind isn't string type]"],
    ["apiVersion: v1\nkind: List\nitems: [{kind: A}]\n", "apiVersion not set"],
  ])("stops reading the file when %j fails validation", (text, problem) => {
    const found = readObjects(`${text}\n---\nkind: A\n`, "f", true);
    expect(found).toHaveLength(1);
    expect((found[0] as Failure).message).toContain(
      `error validating "f": error validating data: ${problem}; if`,
    );
  });

  it("treats an empty name or namespace as unset", () => {
    expect(read("kind: A\nmetadata: {name: a, namespace: }\n")).toEqual([
      { kind: "A", metadata: { name: "a" } },
    ]);
  });
});

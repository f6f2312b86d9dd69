import { expect, it } from "vitest";
import { deepEqual } from "../../../../../shared/data/deep-equal";
import { applyMergePatch } from "../../../../../shared/data/merge-patch";
import { createMergePatch } from "../../../../../shared/data/create-merge-patch";
import { fc } from "../../../../../testing/harness/property";
import { toYaml } from "../../../core/components/to-yaml";
import { CREATE_FORMS } from "./create-forms";
import { editFieldsOf } from "./edit-fields";
import { inputErrors } from "./field-errors";
import { applyValues, type Values } from "./fields";
import { suggestQuantity } from "./quantity";
import { parseDraft } from "./yaml-draft";

it.each([
  ["cpu", "0,5", "0.5"],
  ["cpu", "500", "500m"],
  ["cpu", "500Mi", "500m"],
  ["cpu", "2 cores", "2"],
  ["memory", "0,5Gi", "0.5Gi"],
  ["memory", "0,5", "0.5Gi"],
  ["memory", "512MB", "512Mi"],
  ["memory", "512m", "512Mi"],
  ["memory", "1 gb", "1Gi"],
  ["memory", "512 Mi", "512Mi"],
  ["memory", "512", "512Mi"],
  ["memory", "1,024Mi", "1024Mi"],
  ["memory", "1,048,576 KB", "1048576Ki"],
  ["memory", "0,125Gi", "0.125Gi"],
  ["cpu", "1,500m", "1500m"],
  ["cpu", "1,500", "1500m"],
] as const)("for the %s quantity %s, suggests %s", (type, text, value) => {
  expect(suggestQuantity(type, text)?.value).toBe(value);
  expect(suggestQuantity(type, value)).toBeUndefined();
});

const anyObject = fc.letrec((tie) => ({
  object: fc.dictionary(fc.constantFrom("a", "b", "constructor"), tie("value"), { noNullPrototype: true }),
  value: fc.oneof(
    { maxDepth: 3 },
    fc.nat(2),
    fc.constantFrom("", "yes", "1", "a\nb"),
    fc.array(fc.nat(1), { maxLength: 2 }),
    tie("object"),
  ),
})).object;

it("computes a merge patch that gives the edited object, and none for an equal one", async () => {
  await fc.assert(
    fc.property(anyObject, anyObject, (before, after) => {
      expect(
        JSON.parse(JSON.stringify(applyMergePatch(before, createMergePatch(before, after, deepEqual)))),
      ).toEqual(after);
      expect(parseDraft(toYaml(before), before)).toEqual({ object: before });
      expect(createMergePatch(before, structuredClone(before), deepEqual)).toEqual({});
    }),
  );
});

it.each([
  ["a: [", /not valid YAML/],
  ["a: 1\na: 2", /not valid YAML/],
  ["a: 1\n---\nb: 2", /one object at a time/],
  ["a: &x [*x]", /not valid YAML/],
  ["metadata: {name: other}", /metadata.name cannot be changed/],
  ["- a", /one object/],
  ["", /one object/],
  ["#".repeat(100_001), /up to 100000 characters/],
])("rejects YAML draft %#", (text, error) => {
  expect(parseDraft(text, {})).toEqual({ error: expect.stringMatching(error) });
});

it("reads scalars as kubectl does", () => {
  expect(parseDraft("a: 0644\nb: yes\nc: 2026-01-02\nd: 1:30", {})).toEqual({
    object: { a: 420, b: true, c: "2026-01-02", d: "1:30" },
  });
});

it("treats an unclosed quote in a command as a literal character", () => {
  const { manifest, fields } = CREATE_FORMS.Pod;
  const pod = applyValues(manifest(undefined), fields(undefined), { command: "echo it's ok" });
  expect(pod).toMatchObject({ spec: { containers: [{ command: ["echo", "it's", "ok"] }] } });
});

it.each<[Values, string | undefined]>([
  [{ replicas: "" }, "Enter a whole number."],
  [{ replicas: "0,5" }, "Enter a whole number."],
  [{ replicas: "3 pods" }, "Enter a whole number."],
  [{ replicas: "99999999999" }, "This number is too large."],
  [{ replicas: " 0 " }, undefined],
  [{ port: "80a" }, "Enter a whole number."],
  [{ port: "" }, undefined],
  [{ maxSurge: "0,5" }, "Enter a whole number, or a percentage such as 25%."],
  [{ maxSurge: "50%" }, undefined],
  [{ cpuRequest: "1.2.3" }, "Enter a quantity, such as 500m for CPU or 128Mi for memory."],
  [{ memoryRequest: "512MB" }, "Enter a quantity, such as 500m for CPU or 128Mi for memory."],
  [{ memoryRequest: "" }, undefined],
  [{ livenessProbe: [["/", "http", "5 s"]] }, "Enter a whole number."],
  [{ livenessProbe: [["/", "http", "5"]] }, undefined],
  [{ env: [["", "1"]] }, "Enter a name in each row."],
  [{ env: [["", ""]] }, undefined],
])("for the input %j, shows at its field: %s", (values, message) => {
  const manifest = CREATE_FORMS.Deployment.manifest(undefined);
  const fields = [...CREATE_FORMS.Deployment.fields(manifest), ...editFieldsOf(manifest)];
  expect([...inputErrors(manifest, fields, values)]).toEqual(
    message ? [[Object.keys(values)[0], message]] : [],
  );
});

it("marks the values that a form cannot represent", () => {
  const unsupported = (object: object) =>
    editFieldsOf(object).flatMap(({ id, read }) => (read(object) === undefined ? id : []));
  const container = { env: [{ name: "A", valueFrom: {} }], livenessProbe: { exec: {} } };
  const spec = { strategy: { type: "Recreate" }, template: { spec: { containers: [container] } } };
  expect(unsupported({ apiVersion: "apps/v1", kind: "Deployment", spec })).toEqual([
    "livenessProbe",
    "env",
    "maxSurge",
    "maxUnavailable",
  ]);
  expect(unsupported({ apiVersion: "v1", kind: "Secret", data: { key: "/w==" } })).toEqual(["secretData"]);
  expect(editFieldsOf({ apiVersion: "serving.example/v1", kind: "Service" })).toEqual([]);
});

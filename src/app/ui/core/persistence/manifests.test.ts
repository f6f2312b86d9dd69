import { expect, it } from "vitest";
import { normalizeNewlines } from "../../../../shared/text/newlines";
import { isManifest, isToBeApplied, shellSafeName, uploadsOf } from "./manifests";

const POD = "apiVersion: v1\nkind: Pod\nmetadata:\n  name: web\n";

it.each([
  ['---\n{\n  apiVersion: "v1",\n  kind: "Pod",\n}\n', true],
  [POD, true],
  [`# mine\n---\n${POD}`, true],
  [JSON.stringify({ metadata: { name: "web" }, kind: "Pod", apiVersion: "v1" }, null, 2), true],
  ['{\n  kind: "List",\n  apiVersion: "v1",\n  items: [],\n}\n', true],
  [JSON.stringify({ format: "kubarium session", lines: [{ apiVersion: "v1", kind: "Pod" }] }), false],
  ["resources:\n- pod.yaml\n", false],
  ["the kind: of text\n  apiVersion: v1\n", false],
  ["", false],
])("detects manifests by content: %j", (content, expected) => {
  expect(isManifest(content)).toBe(expected);
});

it.each([
  ["web.yaml", true, true],
  ["web.yml", true, true],
  ["web.json", true, true],
  ["solution.md", true, false],
  ["web.yaml.bak", true, false],
  ["notes.txt", true, false],
  ["web.yaml.txt", false, true],
  ["solution.md", false, false],
])("applies a manifest in %s (in a folder: %s): %s", (name, isInFolder, expected) => {
  expect(isToBeApplied({ name, content: POD, isInFolder })).toBe(expected);
});

it("sanitizes file names so that they need no shell quoting", () => {
  expect(["web.yaml", "web (1).yaml.txt", "-rf *", "Prüfung.yaml", "..", "$(x)"].map(shellSafeName)).toEqual([
    "web.yaml",
    "web-1-.yaml.txt",
    "rf-",
    "Prüfung.yaml",
    "file",
    "x-",
  ]);
});

it("normalizes line endings", () => {
  expect(normalizeNewlines("a\r\nb\rc\n\u001A")).toBe("a\nb\nc\n");
});

it("gives files with the same safe name different paths", () => {
  const files = ["a b.yaml", "a-b.yaml", "a-b.yaml"].map((name) => ({ name, content: POD }));
  expect(uploadsOf(files).map(({ path }) => path)).toEqual(["~/a-b.yaml", "~/a-b-2.yaml", "~/a-b-3.yaml"]);
});

it("uploads files in the order of their names", () => {
  const files = ["web.yaml", "00-namespace.yaml", "10-db.yaml"].map((name) => ({ name, content: POD }));
  expect(uploadsOf(files).map(({ path }) => path)).toEqual([
    "~/00-namespace.yaml",
    "~/10-db.yaml",
    "~/web.yaml",
  ]);
});

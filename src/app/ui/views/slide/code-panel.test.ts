import { expect, it } from "vitest";
import { fitLines, panelWidth, type CodeLine } from "./code-layout";
import { excerptLines } from "./excerpt-lines";

const deployment = (images: readonly string[], readyReplicas?: number): unknown => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name: "web", labels: { app: "web" } },
  spec: { containers: images.map((image) => ({ image })) },
  status: readyReplicas ? { readyReplicas } : {},
});

const version = (fields: readonly string[], object: unknown, before?: unknown) => ({
  excerpt: { kind: "deploy", name: "web", fields },
  object,
  before,
});

const printed = (...versions: readonly ReturnType<typeof version>[]): readonly string[] =>
  excerptLines(versions).map(({ text, isChanged }) => (isChanged ? `${text} *` : text));

const HEAD = ["# Excerpt", "kind: Deployment", "metadata:", "  name: web"];

it("prints the kind and the name once, before the chosen fields", () => {
  expect(printed(version(["labels", "name", "kind"], deployment([])))).toEqual([
    ...HEAD,
    "  labels:",
    "    app: web",
  ]);
});

it("prints the spec or the data without fields, and separates objects", () => {
  const settings = { kind: "ConfigMap", metadata: { name: "settings" }, data: { color: "green" } };
  expect(printed(version([], deployment([], 1)), version([], settings), version([], null))).toEqual([
    ...[...HEAD, "spec:", "  containers: []", "---"],
    ...["kind: ConfigMap", "metadata:", "  name: settings", "data:", "  color: green", "---"],
    "# deploy/web does not exist",
  ]);
});

it("marks the changed one of two equal lines, and a field that was removed", () => {
  const fields = ["image", "readyReplicas"];
  expect(printed(version(fields, deployment(["b", "c", "b"]), deployment(["a", "c", "b"], 2)))).toEqual([
    ...[...HEAD, "spec:", "  containers:", "  - image: b *", "  - image: c", "  - image: b"],
    "# not set: readyReplicas *",
  ]);
});

const repeated = (count: number, text: string): CodeLine[] => Array.from({ length: count }, () => ({ text }));
const PANEL = { width: 340, height: 496 };

it("shrinks YAML to 18 px, and then leaves a row for the count of the remaining lines", () => {
  expect(fitLines(repeated(12, "a: b"), PANEL)).toEqual({ font: 21, count: 12 });
  expect(fitLines(repeated(17, "a: b"), PANEL)).toEqual({ font: 18.5, count: 17 });
  expect(fitLines(repeated(40, "a: b"), PANEL)).toEqual({ font: 18, count: 16 });
  expect(fitLines(repeated(40, "a".repeat(50)), PANEL)).toEqual({ font: 18, count: 8 });
});

it("widens the panel for a command's long word", () => {
  const command = (word: string): CodeLine[] => [
    { text: `$ etcdctl get ${word} --keys-only`, role: "command" },
  ];
  expect(["/registry", "/registry/secrets/default/db"].map((key) => panelWidth(command(key)))).toEqual([
    "narrow",
    "medium",
  ]);
});

it("gives only a command's output the wide panel, and shrinks its table instead of wrapping it", () => {
  const table = repeated(3, "web-1  Ok ".repeat(8));
  const lines = [{ text: "$ kubectl get pods", role: "command" } as const, ...table];
  expect([panelWidth(table), panelWidth(lines)]).toEqual(["medium", "wide"]);
  expect(fitLines(lines, { ...PANEL, width: 580 })).toEqual({ font: 11, count: 4 });
});

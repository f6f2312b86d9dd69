import { describe, expect, it } from "vitest";
import type { SyntaxDetail } from "../../../shared/contracts/syntax-fault";
import { readSource } from "./read-source";

const POD = `apiVersion: v1
kind: Pod
metadata:
  name: web
  labels:
    app: web
spec:
  containers:
  - name: web
    image: nginx
    args:
    - first
    - second
  - name: log
    image: busybox
`;

const withLine = (line: number, text: string, original = POD): string =>
  original
    .split("\n")
    .with(line - 1, text)
    .join("\n");

const problemsIn = (text: string): readonly string[] =>
  readSource({ name: "a.yaml", text }).problems.map(
    ({ line, severity, fault }) => `${line} ${severity} ${fault.type}`,
  );

describe("a mistake in one line", () => {
  it.each<[number, string, SyntaxDetail]>([
    [5, "    labels:", { type: "indentation", spaces: 2, found: 4, like: 4, below: 0 }],
    [4, "    name: web", { type: "indentation", spaces: 2, found: 4, like: 5, below: 0 }],
    [4, "name: web", { type: "indentation", spaces: 2, found: 0, like: 5, below: 0 }],
    [1, " apiVersion: v1", { type: "indentation", spaces: 0, found: 1, like: 2, below: 0 }],
    [14, "   - name: log", { type: "indentation", spaces: 2, found: 3, like: 9, below: 0 }],
    [10, "  image: nginx", { type: "unaligned-key", spaces: 4, found: 2, like: 9 }],
    [10, "      image: nginx", { type: "unaligned-key", spaces: 4, found: 6, like: 9 }],
    [9, "    name: web", { type: "missing-dash", spaces: 2 }],
    [9, "  name: web", { type: "missing-dash", spaces: 2 }],
    [9, "  -name: web", { type: "space-after-dash" }],
    [5, "  - labels:", { type: "extra-dash" }],
    [10, "    - image: nginx", { type: "extra-dash" }],
    [11, "    args: - zero", { type: "dash-after-key" }],
    [7, "spec", { type: "missing-colon" }],
    [4, "  name web", { type: "missing-colon" }],
    [4, "  name = web", { type: "missing-colon" }],
    [10, "    image:nginx:1.29", { type: "space-after-colon" }],
    [3, "metadata: web", { type: "value-before-block" }],
    [4, "\tname: web", { type: "tab" }],
    [4, "  name:\u00A0web", { type: "special-space" }],
    [9, "  – name: web", { type: "typographic-dash" }],
    [6, '    app: "web”', { type: "typographic-quote" }],
    [6, "    app: note: web", { type: "colon-in-value" }],
    ...["*", "*/5 * * * *", "*.example.com", "@web", "&", "%web", "`web`", "{web} x", ">5m"].map(
      (value): [number, string, SyntaxDetail] => [6, `    app: ${value}`, { type: "special-start" }],
    ),
    [6, "    app: 'web", { type: "unclosed-quote" }],
    [6, "    app: 'it's'", { type: "text-after-quote" }],
    [6, '    app: "C:\\data"', { type: "unknown-escape" }],
    [6, "    app: | web", { type: "text-after-block-header" }],
    [10, '    command: ["sh", "-c"', { type: "unclosed-bracket", closer: "]" }],
    [10, '    command: ["sh" "-c"]', { type: "missing-comma" }],
    [10, '    command: ["sh, "-c"]', { type: "unclosed-quote" }],
    [10, "    command: [sh]]", { type: "extra-bracket" }],
    [6, "    app: *name", { type: "unknown-alias" }],
    [6, "    app: .inf", { type: "unsupported-number" }],
  ])("is an error at line %i of %j", (line, text, fault) => {
    const { problems } = readSource({ name: "a.yaml", text: withLine(line, text) });
    expect(problems).toMatchObject([{ line, severity: "error", fault }]);
  });

  it.each([
    [6, "    app:web", "space-after-colon"],
    [6, "    app web", "missing-colon"],
    [6, "    app: “web”", "typographic-quote"],
    [6, "\u00A0\u00A0\u00A0\u00A0app: web", "special-space"],
    [12, "    - –port=80", "typographic-dash"],
    [13, "      - second", "indentation"],
    [6, "  name: db", "duplicate-key"],
  ])("is a warning at line %i of %j, which parses", (line, text, type) => {
    expect(problemsIn(withLine(line, text))).toEqual([`${line} warning ${type}`]);
  });
});

it("reports a dash without its space only where the schema expects a list", () => {
  expect(problemsIn("apiVersion: v1\nkind: Service\nspec:\n  ports:\n  -port: 80\n")).toEqual([
    "5 warning space-after-dash",
  ]);
  expect(problemsIn("apiVersion: v1\nkind: ConfigMap\ndata:\n  -Xmx: 1g\n  url:\n    host:80\n")).toEqual([]);
  expect(problemsIn(withLine(12, "    - host:80"))).toEqual([]);
});

it.each([
  ["a prompt", `$ kubectl apply -f - <<EOF\n${POD}EOF\n`, ["1 error shell-line", "17 error shell-line"]],
  ["a fence", `\`\`\`yaml\n${POD}\`\`\`\n`, ["1 error markdown-fence", "17 error markdown-fence"]],
  ["a tab on an empty line", `${POD}\t\n`, ["16 error tab"]],
  ["a comment directly after a quote", `${POD}status: "a"# b\n`, []],
  ["a title", `The pod of our shop\n${POD}`, ["1 error stray-text"]],
  ["a short separator", `${POD}--\n${POD}`, ["16 error wrong-separator"]],
  ["no separator", POD + POD + POD, ["16 warning missing-separator", "31 warning missing-separator"]],
  ["a list of objects", "- apiVersion: v1\n  kind: Pod\n", ["1 error no-object"]],
  [
    "a half-typed key",
    "apiVersion: v1\nkind: Service\nspec:\n  ports:\n    - port: 80\n      pro",
    ["6 error missing-colon"],
  ],
  ["no spaces at all", "apiVersion:v1\nkind:Pod\n", ["1 error space-after-colon"]],
  [
    "two mistakes",
    withLine(4, "   name: web", withLine(15, "    image busybox")),
    ["4 error indentation", "15 error missing-colon"],
  ],
  [
    "a block's text",
    "kind: ConfigMap\ndata:\n  a: |\n      one\n    two\n    three\n",
    ["4 error indentation"],
  ],
  ["JSON without a comma", '{\n  "kind": "Pod"\n  "spec": {}\n}', ["2 error missing-comma"]],
  ["JSON with a last comma", '{\n  "kind": "Pod",\n}', ["2 warning extra-comma"]],
  ["a stream with a last comma", '{\n  "kind": "Pod",\n}\n{"kind": "Pod"}', ["2 error extra-comma"]],
  ["JSON with a comment", '{\n  // a pod\n  "kind": "Pod"\n}', ["2 error slash-comment"]],
  ["JSON without a brace", '{\n  "a": {\n    "b": 1,\n  "c": 2\n}', ["2 error unclosed-bracket"]],
  ["deep nesting", `a: 1\n---\nb: ${"[".repeat(50_000)}`, ["3 error too-deep"]],
  ["deep lists", "- ".repeat(50_000), ["1 error too-deep"]],
  [
    "a mistake above many lines",
    `apiVersion: v1\n  kind: Pod\n${Array.from({ length: 300 }, (_, i) => `k${i}: v\n`).join("")}`,
    ["2 error indentation"],
  ],
  ["a comment above JSON", '// a pod\n{ "kind": "Pod" }', ["1 error slash-comment"]],
  ["a directive", `%YAML 1.2\n---\n${POD}`, ["1 error stray-text"]],
  ["only comments", "# nothing yet\n---\n", []],
])("explains %s", (_name, text, expected) => {
  expect(problemsIn(text)).toEqual(expected);
});

it("moves a block with its nested lines", () => {
  const text = POD.replace("  - name: log\n    image", "     - name: log\n       image");
  expect(readSource({ name: "a.yaml", text }).problems).toMatchObject([
    { line: 14, fault: { like: 9, below: 1 } },
  ]);
});

it("limits the number of problems, and keeps an error after many warnings", () => {
  const problems = problemsIn(`${"a: 1\n".repeat(500)}${"---\n@\n".repeat(500)}`);
  expect(problems).toHaveLength(40);
  expect(problems.at(-1)).toContain("error");
});

it.each([
  "*hunter2",
  "{[hunter2]: 1}",
  '"hunter2',
  "hunter2: x",
  "{{hunter2",
  "1e999\n  hunter2: a\n  hunter2: b",
])("repeats nothing of the value %j", (value) => {
  const { problems } = readSource({
    name: "a.yaml",
    text: `kind: Secret\nstringData:\n  password: ${value}\n`,
  });
  expect(problems).not.toEqual([]);
  expect(JSON.stringify(problems)).not.toMatch(/hunter|999/);
});

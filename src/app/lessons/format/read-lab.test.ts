import { describe, expect, it } from "vitest";
import { solutionOf, type Lab } from "./lab";
import { isLabFile, readLab, withoutSolutions } from "./read-lab";
import { readLesson } from "./read-lesson";

const HEAD = "---\nformat: 1\nkind: lab\ntitle: A lab\nminutes: 5\n---\n";
const block = (name: string, ...rows: string[]): string => ["```" + name, ...rows, "```", ""].join("\n");
const EXPECTATION = "- It runs `web.ready is 1`";
const TEST = block("test", EXPECTATION);
const task = (id: string, ...blocks: string[]): string => `## Task\nid: ${id}\n${blocks.join("")}`;

function labOf(body: string): Lab {
  const read = readLab(HEAD + body);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.lab;
}

/** Lines count from the body's start. */
function problemsOf(body: string): string[] {
  const read = readLab(HEAD + body);
  return read.ok ? [] : read.problems.map(({ line, key }) => `${line - 6} ${key}`);
}

it.each(["\n", "\r\n"])("withoutSolutions removes the solutions and nothing else (%j)", (ending) => {
  const solutions = [
    block("solution a.yaml", "secret: 1", "", "## secret"),
    block("solution empty.yaml"),
    block("solution blank.yaml", ""),
    "~~~~Solution b.yaml\nsecret: |\n  ```\n~~~~\n",
  ];
  const body = solutions
    .map((one, i) => task(`t${i}`, "Before\n", one, "After\n", TEST, block(`file ${i}.yaml`, "# Start")))
    .join("");
  const lab = labOf(body);
  const file = withoutSolutions((HEAD + body).replaceAll("\n", ending));
  expect(file).not.toMatch(/secret|solution/i);
  const tasks = lab.tasks.map(({ id, text }) => ({ id, text, solution: [] }));
  expect(readLab(file)).toMatchObject({ lab: { ...lab, tasks } });
});

describe("readLab", () => {
  it("keeps moves and expectations in order, and applies the files first", () => {
    const rows = ["power off worker-1", EXPECTATION, "$ cat <<END", "- a list item", "END", "wait 5 s"];
    const steps = labOf(task("a", block("test", ...rows))).tasks[0]?.tests[0]?.steps;
    expect(steps?.map((step) => (step.kind === "move" ? step.move.kind : step.kind))).toEqual([
      "apply",
      "done",
      "expectation",
      "typed",
      "wait",
    ]);
  });

  it("reads a repetition, and a later moment for the files", () => {
    const rows = ["", "For each worker: {worker} fails", "let a be web.ready", "apply files", EXPECTATION];
    expect(labOf(task("a", block("test", ...rows))).tasks[0]?.tests[0]).toMatchObject({
      repetition: { over: "worker", title: "{worker} fails" },
      steps: [{ kind: "move" }, { kind: "apply" }, { kind: "expectation" }],
    });
  });

  it.each(["", "  ", "    "])("keeps the dashes and indentation of code in a hint, at '%s'", (indent) => {
    const code = ["```yaml", "- ports:", "  - port: 53", "    protocol: UDP", "```"];
    const rows = ["````hint", "- First:", ...code.map((row) => indent + row), "- Second", "````", ""];
    expect(labOf(task("a", TEST, rows.join("\n"))).tasks[0]?.hints).toEqual([
      ["First:", ...code].join("\n"),
      "Second",
    ]);
  });

  it("keeps a file's name and text as they are written", () => {
    const rows = ["data:", "  page: |", "    • `“a” – b`", "    – c\td"];
    expect(labOf(block("file base/Web.yaml", ...rows) + task("a", TEST)).starterFiles).toEqual([
      { name: "base/Web.yaml", text: `${rows.join("\n")}\n` },
    ]);
  });

  it("lets each solution replace earlier files of its name", () => {
    const lab = labOf(
      block("file a.yaml", "0") +
        task("one", TEST, block("solution a.yaml", "1"), block("solution b.yaml", "1")) +
        task("two", TEST, block("solution b.yaml", "2")),
    );
    expect(solutionOf(lab, "one").map(({ text }) => text)).toEqual(["1\n", "1\n"]);
    expect(solutionOf(lab).map(({ text }) => text)).toEqual(["1\n", "2\n"]);
  });

  it("changes the version with a condition or the setup, but not with the wording", () => {
    const { version } = labOf(task("a", TEST));
    expect(labOf(`Hallo\n\n${task("a", "Text\n", TEST.replace("It runs", "Es läuft"))}`).version).toBe(
      version,
    );
    expect(labOf(task("a", TEST.replace("is 1", "is 2"))).version).not.toBe(version);
    expect(labOf(block("setup", "users 5") + task("a", TEST)).version).not.toBe(version);
  });

  it("changes the version with the kind that a `let` reads", () => {
    const versionWith = (row: string): string => labOf(task("a", block("test", row, EXPECTATION))).version;
    expect(versionWith("let a be pod web.address")).not.toBe(versionWith("let a be service web.address"));
  });

  it("accepts the placeholders of the setup and of a repetition, and any braces in a command", () => {
    const rows = [
      "for each worker",
      "power off {worker}",
      "$ echo ${HOME}",
      "- A `kubectl get {x} prints {a}`",
    ];
    expect(problemsOf(block("setup", "let a be web.pod") + task("a", block("test", ...rows)))).toEqual([]);
  });

  it("reads a here-string as one line", () => {
    const steps = labOf(task("a", block("test", "$ grep a <<< abc", EXPECTATION))).tasks[0]?.tests[0]?.steps;
    expect(steps?.map(({ kind }) => kind)).toEqual(["apply", "move", "expectation"]);
  });

  it.each([
    ["wrong-condition", "wait until within 60 sec web.ready is 1"],
    ["timed-wait", "wait until for 10 min web.ready is 1"],
    ["open-here-document", "$ cat <<END"],
    ["unknown-placeholder", "crash {pod}"],
    ["unknown-placeholder", "let pod be pod {pod}.node"],
    ["unknown-placeholder", "wait until web.pod is not {pod}"],
    ["not-in-test", "wait until you.typed has apply"],
    ["earlier-output", "wait until kubectl get pods is before"],
    ["long-test", "wait 999999 h"],
  ])("reports %s in a test and in the setup, while a stored lesson plays: %s", (key, row) => {
    expect(problemsOf(task("a", block("test", EXPECTATION, row)))).toEqual([`5 ${key}`]);
    expect(problemsOf(block("setup", row) + task("a", TEST))).toEqual([`2 ${key}`]);
    expect(readLesson(`${HEAD.replace("kind: lab\n", "")}## Step\n${block("do", row)}`).lesson).toBeDefined();
  });

  it.each([
    ["4 wrong-condition", task("a", block("test", "- It runs `within 60 sec web.ready is 1`"))],
    ["5 unknown-placeholder", task("a", block("test", "let pod be web.pod", "- A `web.pod is not {pdo}`"))],
    ["4 unknown-placeholder", task("a", block("test", "- A `pod {pod}.there is no`", "let pod be web.pod"))],
    ["5 long-test", task("a", block("test", "- A `for 1 h web.ready is 1`", "wait 1 s", "wait 1 s"))],
    ["1 no-tasks", "Only text."],
    ["1 task-id", `## Task\n${TEST}`],
    ["1 task-id", task("Two words", TEST)],
    ["6 task-id-twice", task("a", TEST) + task("a", TEST)],
    ["1 no-test", task("a")],
    ["3 no-expectation", task("a", block("test", "wait 5 s"))],
    ["3 no-expectation", task("a", block("test", EXPECTATION, "apply files"))],
    ["5 second-apply", task("a", block("test", "apply files", "apply files", EXPECTATION))],
    ["4 unknown-move", task("a", block("test", "poweroff worker-1", EXPECTATION))],
    ["4 no-condition", task("a", block("test", "- It runs"))],
    ["4 unknown-property", task("a", block("test", "- It runs `web.redy is 1`"))],
    ["4 not-in-test", task("a", block("test", "- It runs `first web.ready is 1`"))],
    ["4 not-in-test", task("a", block("test", "- You did it `you.typed has apply`"))],
    ["4 earlier-output", task("a", block("test", "- It stays `kubectl get pods -o name is before`"))],
    ["4 wrong-field", task("a", block("test", "for each pod", EXPECTATION))],
    ["1 misplaced-block", TEST + task("a", TEST)],
    ["6 misplaced-block", task("a", TEST, block("setup", "users 5"))],
    ["6 file-name", task("a", TEST, block("solution", "a: 1"))],
    ["6 file-name", task("a", TEST, block("solution ../a.yaml", "a: 1"))],
    ["9 block-twice", task("a", TEST, block("solution a.yaml", "1"), block("solution a.yaml", "2"))],
    ["3 open-block", task("a", `\`\`\`test\n${EXPECTATION}\n`, block("solution a.yaml", "1"))],
    ["6 unknown-block", task("a", TEST, block("check", EXPECTATION))],
  ])("reports %s", (problem, body) => {
    expect(problemsOf(body)).toEqual([problem]);
  });

  it.each([
    ["an empty", ""],
    ["a blank", '" "'],
    ["an overlong", "x".repeat(1001)],
  ])("reports %s title, which a lesson may have", (_, title) => {
    const head = HEAD.replace("A lab", title);
    expect(readLab(head + task("a", TEST))).toMatchObject({ problems: [{ key: "lab-title", line: 4 }] });
    expect(readLesson(`${head.replace("kind: lab\n", "")}## Step\nText\n`).ok).toBe(true);
  });

  it("reads the name of a chart, which is part of the version", () => {
    const read = (field: string) =>
      readLab(HEAD.replace("minutes: 5", `minutes: 5${field}`) + task("a", TEST));
    expect(read("\nchart: my-shop")).toMatchObject({ lab: { chart: "my-shop" } });
    expect(read("\nchart: my-shop")).not.toMatchObject({ lab: { version: labOf(task("a", TEST)).version } });
    for (const name of ["", "../a", ".kube", "Shop", "a-", "[a]", "a".repeat(41)])
      expect(read(`\nchart: ${name}`)).toMatchObject({ problems: [{ key: "chart-name", line: 6 }] });
    expect(readLesson(`${HEAD.replace("kind: lab", "chart: a")}## Step\nText\n`).ok).toBe(false);
  });

  it("refuses a repetition that has no run", () => {
    const head = HEAD.replace("minutes: 5", "minutes: 5\ncluster: { workers: 1 }");
    expect(readLab(head + task("a", block("test", "for each pair of workers", EXPECTATION)))).toMatchObject({
      problems: [{ key: "few-workers", line: 11 }],
    });
  });

  it("tells a lab from a lesson", () => {
    const [lab, lesson] = [HEAD + task("a", TEST), `${HEAD.replace("kind: lab\n", "")}## Step\nText\n`];
    expect([lab, lesson, "", `${HEAD}broken`].map(isLabFile)).toEqual([true, false, false, true]);
    expect([readLab(lesson).ok, readLesson(lab).ok]).toEqual([false, false]);
  });
});

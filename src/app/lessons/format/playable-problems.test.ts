/** Mistakes that leave a stored or linked lesson playable. */
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { readDeck } from "../deck/read-deck";
import { readCatalog } from "./read-catalog";
import { readLesson } from "./read-lesson";

const HEAD = "---\nformat: 1\ntitle: A lesson\nminutes: 5\n---\n## Step\n";
const block = (name: string, ...rows: string[]): string => ["~~~" + name, ...rows, "~~~", ""].join("\n");
const GOAL = "- It runs `web.ready is 1`";

it.each([
  ["wrong-condition", "check", ["- Soon `within 40 sek web.ready is 4`"]],
  ["wrong-condition", "check", ["- Long `for 40 sek web.ready is 4`"]],
  ["earlier-output", "check", ["- Same `kubectl get pods is before`"]],
  ["long-text", "check", [`- Long \`kubectl get pods does not print ${"x".repeat(1000)}\``]],
  ["check-shape", "check", ["No dash `web.ready is 4`", GOAL]],
  ["check-shape", "check", [GOAL, "No dash `web.ready is 4`"]],
  ["timed-mistake", "mistake", ["- Too many `for 5 s web.wanted is 9`"]],
  ["timed-wait", "do", ["wait until for 5 s web.ready is 4"]],
  ["wrong-condition", "setup", ["wait until within 40 sek web.ready is 4"]],
])("reports %s in a %s block at its line, and marks the condition as faulty", (key, name, rows) => {
  const result = readLesson(HEAD + block(name, ...rows));
  expect(result).toMatchObject({ ok: false, problems: [{ key, line: 8 }] });
  expect(JSON.stringify(result.lesson).match(/"isFaulty":true/g)).toHaveLength(1);
});

it("reports an open here-document, and front matter that is too long", () => {
  const long = HEAD.replace("minutes: 5", `minutes: 5\n${"# comment\n".repeat(500)}terms: plain`);
  expect([HEAD + block("do", "$ cat <<END", "wait 5 s"), long].map(readLesson)).toMatchObject([
    { problems: [{ key: "open-here-document", line: 8 }], lesson: {} },
    { problems: [{ key: "long-text", line: 1 }], lesson: {} },
  ]);
});

it("accepts a goal whose text has two lines, and returns no lesson for other mistakes", () => {
  expect(readLesson(HEAD + block("check", "- The pod `web`", "  runs `web.ready is 1`")).ok).toBe(true);
  const result = readLesson(HEAD + block("check", "- It fails `web.ready fails`"));
  expect([result.ok, result.lesson]).toEqual([false, undefined]);
});

it("reports a line before a slide's first button", () => {
  const [slide] = readDeck(`## One\n${block("buttons", "Scale", "- Stop", "  users 0")}`, []).slides;
  expect(slide?.problems).toMatchObject([{ key: "wrong-field", line: 3, isPlayable: true }]);
});

it("returns a catalog whose only mistake is a text that is too long", () => {
  const file = readFileSync("src/testing/incidents/cache.md", "utf8");
  const long = file.replace("\n---\n", `${"\n# comment".repeat(500)}\n---\n`);
  expect(readCatalog(long)).toMatchObject({ ok: false, problems: [{ key: "long-text" }], catalog: {} });
});

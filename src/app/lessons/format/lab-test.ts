/** Parses a lab's `test` block, in which moves and expectations alternate. */
import type { LabTest, Repetition, TestStep } from "./lab";
import { readMovesByLine } from "./move";
import type { Part } from "./outline";
import type { ProblemCollector } from "./problem";
import { readChecks } from "./read-lesson";

const REPETITION = /^for each (?<over>worker|pair of workers)(?: ?: ?(?<title>.*))?$/i;
const EXPECTATION = /^[-*+] /;
const APPLY = "apply files";

function readRepetition(row: string, line: number, findings: ProblemCollector): Repetition | undefined {
  const { over, title } = REPETITION.exec(row)?.groups ?? {};
  if (over === undefined)
    return findings.add(line, "wrong-field", { field: "for each", takes: "worker, pair of workers" });
  return over.toLowerCase() === "worker"
    ? { over: "worker", title: title || "{worker}" }
    : { over: "pair", title: title || "{first}, {second}" };
}

function readExpectation(row: string, line: number, findings: ProblemCollector): readonly TestStep[] {
  return readChecks(row, line, findings).map((check) => {
    const { when, left, text } = check.condition;
    const readsLearner = left.kind === "read" && left.subjects[0] === "you";
    if (when.kind === "first" || when.kind === "then" || readsLearner)
      findings.add(line, "not-in-test", { text, word: readsLearner ? "you" : when.kind });
    return { kind: "expectation", line, ...check };
  });
}

export function readTest({ text, line: first }: Part, findings: ProblemCollector): LabTest {
  const steps: TestStep[] = [];
  let repetition: Repetition | undefined;
  const firstRow = first + text.split("\n").findIndex((row) => row.trim() !== "");
  const moves = readMovesByLine(text, first, findings, (row, line) => {
    const words = row.replaceAll(/\s+/g, " ");
    if (EXPECTATION.test(row)) steps.push(...readExpectation(row, line, findings));
    else if (words.toLowerCase() === APPLY) steps.push({ kind: "apply", line });
    else if (line === firstRow && /^for each /i.test(words))
      repetition = readRepetition(words, line, findings);
    else return false;
    return true;
  });
  for (const [line, move] of moves) steps.push({ kind: "move", line, move });
  const [apply, second] = steps.filter(({ kind }) => kind === "apply");
  if (second) findings.add(second.line, "second-apply", {});
  if (!apply) steps.push({ kind: "apply", line: first - 1 });
  const isTested = steps.some(({ kind, line }) => kind === "expectation" && line > (apply?.line ?? 0));
  if (!isTested && findings.problems.every(({ line }) => line < first))
    findings.add(first - 1, "no-expectation", {});
  return { repetition, steps: steps.toSorted((a, b) => a.line - b.line) };
}

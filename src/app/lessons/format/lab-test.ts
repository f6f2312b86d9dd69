/** Parses a lab's `test` block, in which moves and expectations alternate. */
import type { LabTest, Repetition, TestStep } from "./lab";
import { readMovesByLine } from "./move";
import type { Part } from "./outline";
import type { ProblemCollector } from "./problem";
import { readChecks } from "./read-lesson";

const REPETITION = /^for each (?<over>worker|pair of workers)(?: ?: ?(?<title>.*))?$/i;
const EXPECTATION = /^[-*+] /;
const APPLY = "apply files";

function readRepetition(
  row: string,
  line: number,
  workers: number,
  findings: ProblemCollector,
): Repetition | undefined {
  const { over, title } = REPETITION.exec(row)?.groups ?? {};
  if (over === undefined)
    return findings.add(line, "wrong-field", { field: "for each", takes: "worker, pair of workers" });
  const least = over.toLowerCase() === "worker" ? 1 : 2;
  // A test without a run would pass any files.
  if (workers < least) return findings.add(line, "few-workers", { least });
  return least === 1
    ? { over: "worker", title: title || "{worker}" }
    : { over: "pair", title: title || "{first}, {second}" };
}

function readExpectation(row: string, line: number, findings: ProblemCollector): readonly TestStep[] {
  return readChecks(row, line, findings).map((check) => {
    const { when, left, right, text } = check.condition;
    const readsLearner = left.kind === "read" && left.subjects[0] === "you";
    if (when.kind === "first" || when.kind === "then" || readsLearner)
      findings.add(line, "not-in-test", { text, word: readsLearner ? "you" : when.kind });
    // The earlier output is not kept, so a command would be compared with itself.
    else if (left.kind === "line" && right.kind === "before") findings.add(line, "earlier-output", { text });
    return { kind: "expectation", line, ...check };
  });
}

/** @param workers the number of workers in the lab's cluster */
export function readTest({ text, line: first }: Part, workers: number, findings: ProblemCollector): LabTest {
  const steps: TestStep[] = [];
  let repetition: Repetition | undefined;
  const firstRow = first + text.split("\n").findIndex((row) => row.trim() !== "");
  const moves = readMovesByLine(text, first, findings, (row, line) => {
    const words = row.replaceAll(/\s+/g, " ");
    if (EXPECTATION.test(row)) steps.push(...readExpectation(row, line, findings));
    else if (words.toLowerCase() === APPLY) steps.push({ kind: "apply", line });
    else if (line === firstRow && /^for each /i.test(words))
      repetition = readRepetition(words, line, workers, findings);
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

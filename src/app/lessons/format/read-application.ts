/** Parses an application of a catalog: its rules, setup and test, and the harmless changes that surround a fault. */
import type { Application, FilledApplication, HarmlessChange, MoveStep, Values } from "./incident";
import type { TestStep } from "./lab";
import { moveSteps, readTest } from "./lab-test";
import { readMovesByLine, sendsRequest } from "./move";
import { filledRows, partsOf, singlePart, type Part } from "./outline";
import { ProblemCollector, type Problem } from "./problem";
import { validateSteps, type Progress } from "./validate-steps";
import { filledParts, readVary, valuesFor } from "./vary";

export const APPLICATION_BLOCKS: readonly string[] = [
  "vary",
  "setup",
  "test",
  "upgrade",
  "change",
  "symptom",
  "pairs",
];
const MAX_CHANGES = 32;

export const readMoveSteps = ({ text, line }: Part, findings: ProblemCollector): readonly MoveStep[] =>
  moveSteps(readMovesByLine(text, line, findings));

/** A repair is tested once, on the student's own run, so a test applies no files and does not repeat. */
export function readRepairTest(
  part: Part,
  afterSetup: Progress,
  findings: ProblemCollector,
): readonly TestStep[] {
  if (part.text === "") return [];
  const { repetition, steps } = readTest(part, { workers: Infinity, afterSetup }, findings);
  const apply = steps.find(({ kind, line }) => kind === "apply" && line >= part.line);
  if (repetition) findings.add(filledRows(part)[0]?.line ?? part.line, "only-in-lab", { text: "for each" });
  if (apply) findings.add(apply.line, "only-in-lab", { text: "apply files" });
  return steps.filter(({ kind }) => kind !== "apply");
}

/** The first line is the suspicion. Moves make the change. From the first expectation or request, it is a test. */
function readChange(part: Part, afterSetup: Progress, findings: ProblemCollector): HarmlessChange {
  const [first = part] = filledRows(part);
  const rest = part.text.split("\n").slice(first.line - part.line + 1);
  const steps = readRepairTest(
    { ...part, text: rest.join("\n"), line: first.line + 1 },
    afterSetup,
    findings,
  );
  const testAt = steps.findIndex((step) => step.kind !== "move" || sendsRequest(step.move));
  const moves = steps.slice(0, Math.max(testAt, 0)).filter((step) => step.kind === "move");
  if (moves.length === 0 || /^\s*[$-]/.test(first.text)) findings.add(first.line, "change-shape", {});
  return { moves, suspicion: first.text.trim(), test: steps.slice(moves.length) };
}

export function fillApplication(
  unfilled: readonly Part[],
  values: Values,
  findings: ProblemCollector,
): FilledApplication {
  const parts = filledParts(unfilled, values, findings);
  const textsOf = (block: string): string[] => partsOf(parts, block).map(({ text }) => text.trim());
  const setup = readMoveSteps(singlePart(parts, "setup", findings), findings);
  const afterSetup = validateSteps(setup, { names: [], seconds: 0 }, findings);
  const upgrade = readMoveSteps(singlePart(parts, "upgrade", findings), findings);
  validateSteps(upgrade, afterSetup, findings);
  const changes = partsOf(parts, "change");
  const excess = changes[MAX_CHANGES];
  if (excess) findings.add(excess.line - 1, "too-many", { what: "changes", most: MAX_CHANGES });
  return {
    values,
    setup,
    afterSetup,
    upgrade,
    goal: textsOf("").filter(Boolean).join("\n\n"),
    test: readRepairTest(singlePart(parts, "test", findings), afterSetup, findings),
    changes: changes.slice(0, MAX_CHANGES).map((part) => readChange(part, afterSetup, findings)),
    vagueSymptoms: textsOf("symptom").filter(Boolean),
  };
}

export function readApplication(all: readonly Part[], findings: ProblemCollector): Application {
  for (const { block, line } of all)
    if (block !== "" && !APPLICATION_BLOCKS.includes(block))
      findings.add(line - 1, "belongs-to-fault", { block });
  const vary = readVary(singlePart(all, "vary", findings), findings);
  const parts = all.filter(({ block }) => block !== "vary" && block !== "pairs");
  return { vary, parts, plain: fillApplication(parts, valuesFor(vary, []), findings) };
}

/** Tries each value once. Reports only the first faulty round, since the others mostly repeat its problems. */
export function problemsOfValues({ vary, parts }: Application): readonly Problem[] {
  const rounds = Math.max(0, ...vary.map(({ choices }) => choices.length));
  for (let round = 1; round < rounds; round++) {
    const findings = new ProblemCollector();
    const choices = vary.map((variable) => round % variable.choices.length);
    fillApplication(parts, valuesFor(vary, choices), findings);
    if (findings.problems.length > 0) return findings.problems;
  }
  return [];
}

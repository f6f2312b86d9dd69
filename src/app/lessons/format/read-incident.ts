/** Fills in a variant's values, parses the blocks of its faults, and joins them with their application's. */
import { assertDefined } from "../../../shared/assert";
import { normalizeCode, normalizeTypography } from "../../../shared/text/typography";
import { readCauses } from "./cause";
import { readChain } from "./chain";
import type {
  Catalog,
  Clue,
  Fault,
  FilledApplication,
  HarmlessChange,
  Incident,
  IncidentPart,
  Pair,
  Selection,
  Variant,
  Variation,
} from "./incident";
import type { TestStep } from "./lab";
import { hintsIn } from "./list";
import { filledRows, singlePart, type Part } from "./outline";
import { ProblemCollector } from "./problem";
import { fillApplication, readMoveSteps, readRepairTest } from "./read-application";
import { readFailedApproaches } from "./read-lesson";
import { validateSteps } from "./validate-steps";
import { combinationsOf, fill, filledParts, valuesFor } from "./vary";
import { stepText, versionOf } from "./version";

function readClue(part: Part, findings: ProblemCollector): Clue {
  const [first, ...rest] = filledRows(part);
  const command = /^\$\s+(.+)$/.exec(normalizeCode(first?.text ?? "").trim())?.[1];
  if (command === undefined || rest.length === 0)
    findings.add(first?.line ?? part.line - 1, "clue-shape", {});
  return { command: command ?? "", texts: rest.map(({ text }) => normalizeTypography(text).trim()) };
}

/** Without a chain, the clue is the only link. Without a clue, the first link is one. */
function readEvidence(
  partOf: (block: string) => Part,
  title: string,
  findings: ProblemCollector,
): Pick<IncidentPart, "clue" | "chain"> {
  const chain = partOf("chain").text ? readChain(partOf("chain"), findings) : [];
  const [first] = chain;
  if (first && !partOf("clue").text)
    return { chain, clue: { command: first.command, texts: first.seenTexts } };
  const clue = readClue(partOf("clue"), findings);
  const link = { text: title, command: clue.command, marks: clue.texts.slice(0, 1), seenTexts: clue.texts };
  return { clue, chain: first ? chain : [link] };
}

interface FilledFault {
  readonly part: IncidentPart;
  readonly beforeTest: readonly TestStep[];
  readonly test: readonly TestStep[];
  readonly symptom: string;
  readonly hints: readonly string[];
}

function fillFault(
  { fault, choices }: Selection,
  application: FilledApplication,
  findings: ProblemCollector,
): FilledFault {
  const values = valuesFor(fault.vary, choices, application.values);
  const allValues = { ...application.values, ...values };
  const parts = filledParts(fault.parts, allValues, findings);
  const partOf = (block: string): Part => singlePart(parts, block, findings);
  const injection = readMoveSteps(partOf("setup"), findings);
  const afterInjection = validateSteps(injection, application.afterSetup, findings);
  const solution = readMoveSteps(partOf("do"), findings);
  validateSteps(solution, afterInjection, findings);
  const beforeTest = readRepairTest(partOf("before-test"), afterInjection, findings);
  // These steps were validated by themselves.
  const afterShared = validateSteps(
    [...beforeTest, ...application.test],
    afterInjection,
    new ProblemCollector(),
  );
  const title = fill(fault.title, allValues);
  const wrong = partOf("wrong");
  return {
    beforeTest,
    test: readRepairTest(partOf("test"), afterShared, findings),
    symptom: partOf("symptom").text.trim(),
    hints: hintsIn(partOf("hint").text),
    part: {
      id: fault.id,
      lesson: fault.lesson,
      title,
      values,
      injection,
      solution,
      causes: readCauses(partOf("cause"), findings),
      ...readEvidence(partOf, title, findings),
      wrongWays: readFailedApproaches(wrong.text, wrong.line, findings),
      why: partOf("why").text.trim(),
      next: partOf("next").text.trim(),
    },
  };
}

/** A fault may keep a condition from ever being met, so a change that waits for one precedes it. */
function surroundingChanges(
  { changes }: FilledApplication,
  { members, variation }: Variant,
): Readonly<Record<"early" | "late", readonly HarmlessChange[]>> {
  const chosen = variation?.changes.flatMap((index) => changes[index] ?? []) ?? [];
  const waits = ({ moves }: HarmlessChange): boolean => moves.some(({ move }) => move.kind === "until");
  const isLast = members.some(({ fault }) => fault.isLast);
  const late = isLast ? [] : chosen.slice(variation?.earlyCount).filter((change) => !waits(change));
  return { late, early: chosen.filter((change) => !late.includes(change)) };
}

function symptomOf(
  exact: string,
  { changes, vagueSymptoms }: FilledApplication,
  variation?: Variation,
): string {
  const report = vagueSymptoms[variation?.vagueSymptom ?? -1] ?? exact;
  const suspect = changes[variation?.suspect ?? -1];
  return suspect ? `${report}\n\n${suspect.suspicion}` : report;
}

/** The steps also run before the upgrade, so that the upgrade itself cannot be the repair. */
function joinTest(
  before: readonly TestStep[],
  steps: readonly TestStep[],
  upgrade: readonly TestStep[],
): Pick<Incident, "test" | "upgrade"> {
  const test = [...before, ...steps];
  if (upgrade.length === 0) return { test, upgrade: undefined };
  return {
    test: [...test, ...upgrade, ...steps],
    upgrade: { start: test.length, end: test.length + upgrade.length },
  };
}

/** For a valid catalog, this finds no problem. */
export function readIncident(
  { cluster }: Catalog,
  variant: Variant,
  findings = new ProblemCollector(),
): Incident {
  const { entry, members, variation } = variant;
  const { vary, parts: blocks, plain } = entry.application;
  const application = variation
    ? fillApplication(blocks, valuesFor(vary, variation.choices), findings)
    : plain;
  const { early, late } = surroundingChanges(application, variant);
  const faults = members.map((member) => fillFault(member, application, findings)).toReversed();
  const parts = faults.map(({ part }) => part);
  const setup = [...application.setup, ...early.flatMap(({ moves }) => moves)];
  const injection = [
    ...parts.toReversed().flatMap((part) => part.injection),
    ...late.flatMap(({ moves }) => moves),
  ];
  return {
    cluster,
    setup,
    injection,
    parts,
    id: entry.id,
    level: entry.level,
    topic: entry.topic,
    goal: application.goal,
    values: application.values,
    title: parts.map(({ title }) => title).join(" + "),
    version: versionOf([cluster, setup.map(stepText), injection.map(stepText)]),
    ...joinTest(
      faults.flatMap(({ beforeTest }) => beforeTest),
      [application, ...faults, ...early, ...late].flatMap(({ test }) => test),
      application.upgrade,
    ),
    symptom: symptomOf(assertDefined(faults[0], "a variant has a fault").symptom, application, variation),
    hints: [...new Set(faults.flatMap(({ hints }) => hints))],
    causes: parts.flatMap(({ causes }) => causes),
    solution: parts.flatMap(({ solution }) => solution),
  };
}

/** Every combination of a fault's values, or the one of a pair, in an application that is not varied. */
export const variantsOf = (entry: Fault | Pair): readonly Variant[] =>
  "members" in entry
    ? [{ entry, members: entry.members }]
    : combinationsOf(entry.vary).map((choices) => ({ entry, members: [{ fault: entry, choices }] }));

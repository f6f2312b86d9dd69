/** Decides what a lab's table says about a student, on the screen and in the CSV file. */
import { homeworkLabMessages } from "../../../i18n/homework-labs";
import { taskMessage } from "../../../i18n/lab-results";
import { dayOf, learningMessages } from "../../../i18n/learning";
import { noteTexts } from "../../../i18n/submission-problems";
import type { TaskResult } from "../../../labs/results";
import type { Lab } from "../../../lessons/format/lab";
import { asText, type Cell } from "../../../lessons/results/csv";
import { passedCount, stateOfVerdict, type VerdictState } from "../../../lessons/results/lab-record";
import { countedAttempt, type LabAttempt, type LabRow } from "../../../lessons/results/lab-rows";
import type { HandedInLab } from "../../../lessons/results/students";
import { outcomeOf, type TestOutcome, type TestQueue } from "./test-queue";

export interface TaskCell {
  readonly state: VerdictState | "running" | "untested" | "open";
  readonly result: TaskResult | undefined;
  /** The student's own verdict, if the test contradicts it. */
  readonly claim: "passed" | "failed" | undefined;
}

export interface RowState {
  readonly attempt: LabAttempt | undefined;
  /** Undefined until all of the student's attempts are tested. */
  readonly passed: number | undefined;
  /** In the order of the lab's tasks. */
  readonly cells: readonly TaskCell[];
  readonly error: TestOutcome["error"];
}

const verdictOf = ({ passed }: { readonly passed: boolean }): "passed" | "failed" =>
  passed ? "passed" : "failed";

export function rowStateOf(tests: TestQueue, lab: Lab, row: LabRow): RowState {
  const outcomeFor = (work: HandedInLab): TestOutcome | undefined => outcomeOf(tests, { work, lab });
  const passedIn = (work: HandedInLab): number => passedCount(outcomeFor(work)?.tasks ?? []);
  const isBegun = (work: HandedInLab): boolean => outcomeFor(work)?.begun?.length !== 0;
  const attempt = countedAttempt(row, passedIn, isBegun);
  const outcome = attempt && outcomeFor(attempt.work);
  // Another version has other tests, so its verdicts may rightly differ.
  const claims = attempt?.work.version === lab.version ? attempt.work.tasks : [];
  const cells = lab.tasks.map(({ id }): TaskCell => {
    const result = outcome?.tasks.find((task) => task.id === id);
    const claim = result && claims.find((task) => task.id === id && task.passed !== result.passed);
    if (result?.passed === false && !claim && !outcome?.begun?.includes(id))
      return { state: "open", result: undefined, claim: undefined };
    const pending = outcome?.state === "running" ? "running" : "untested";
    return { state: result ? stateOfVerdict(result) : pending, result, claim: claim && verdictOf(claim) };
  });
  const outcomes = row.attempts.map(({ work }) => outcomeFor(work));
  const isDone = attempt !== undefined && outcomes.every((one) => one?.state === "done");
  return {
    attempt,
    cells,
    passed: isDone ? passedIn(attempt.work) : undefined,
    error: outcomes.find((one) => one?.error !== undefined)?.error,
  };
}

export function remarksOf(lab: Lab, row: LabRow, { attempt, cells, error }: RowState): string {
  const words = homeworkLabMessages().remarks;
  if (attempt === undefined) return words.missing;
  const differing = lab.tasks.filter((_, i) => cells[i]?.claim).map(({ title }) => title);
  const untestable = lab.tasks.filter((_, i) => cells[i]?.state === "untestable").map(({ title }) => title);
  const rejected = cells.find(({ result }) => result?.runs[0]?.failure?.kind === "submission")?.result;
  return [
    attempt.work.version !== lab.version && words.otherVersion,
    rejected && taskMessage(lab, rejected),
    ...noteTexts(cells.flatMap(({ result }) => result ?? [])),
    typeof error === "string" ? words.error(error) : error && taskMessage(lab, error),
    untestable.length > 0 && words.untestable(untestable.join("; ")),
    differing.length > 0 && words.differs(differing.join("; ")),
    row.attempts.length > 1 && words.counted(attempt.path, row.attempts.length),
  ]
    .filter(Boolean)
    .join(" ");
}

/** The local day and time, as in 2026-03-01 14:05, since a deadline has both. */
export const savedText = ({ saved }: Pick<LabAttempt, "saved">): string =>
  `${dayOf(saved)} ${new Date(saved).toTimeString().slice(0, 5)}`;

export function csvHeadOf({ tasks }: Lab): readonly Cell[] {
  const { columns } = homeworkLabMessages();
  const common = learningMessages().homework.columns;
  return [
    common.name,
    columns.passed,
    columns.tasks,
    ...tasks.map(({ title }) => asText(title)),
    columns.remarks,
    common.saved,
    columns.file,
    ...tasks.map(({ title }) => columns.message(title)),
  ];
}

export function csvRowOf(tests: TestQueue, lab: Lab, row: LabRow): readonly Cell[] {
  const { states } = homeworkLabMessages();
  const state = rowStateOf(tests, lab, row);
  const { attempt, passed, cells } = state;
  return [
    asText(row.name),
    passed ?? states.untested,
    lab.tasks.length,
    ...cells.map((cell) => states[cell.state === "running" ? "untested" : cell.state]),
    asText(remarksOf(lab, row, state)),
    attempt ? savedText(attempt) : "",
    asText(attempt?.path ?? ""),
    ...cells.map(({ result }) => (result ? asText(taskMessage(lab, result)) : "")),
  ];
}

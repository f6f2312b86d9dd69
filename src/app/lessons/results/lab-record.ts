/** A student's work on a lab, as the browser stores it and as a result file contains it. */
import type { ManifestFile } from "../../../shared/contracts/manifests";
import { isRecord } from "../../../shared/data/record";
import { hex8, twoHashes } from "../../../shared/encoding/hash";
import { compareText } from "../../../shared/text/compare";
import type { Lab } from "../format/lab";
import { isId, isTime } from "./record";

/** More than a lab's file and a folder can have. */
const MAX_TASKS = 200;
const MAX_FILES = 1000;
const MAX_TEXT_LENGTH = 2000;

export interface Verdict {
  /** The task's id. */
  readonly id: string;
  readonly passed: boolean;
  /** The task has not passed because it depends on something that is not simulated. */
  readonly untested?: true | undefined;
}

export type VerdictState = "passed" | "failed" | "untestable";

export const stateOfVerdict = ({ passed, untested }: Verdict): VerdictState =>
  passed ? "passed" : untested ? "untestable" : "failed";

/** Drops all other members of a result. */
export const verdictIn = ({ id, passed, untested }: Verdict): Verdict => ({
  id,
  passed,
  ...(untested && { untested }),
});

interface LabIdentity {
  /** A built-in lab's id, or the name by which the page knows a custom one. */
  readonly id: string;
  /** In the student's language. It names a lab that the reader does not have. */
  readonly title: string;
  /** The `Lab.version` that the student worked on. */
  readonly version: string;
}

interface StoredVerdict extends Verdict {
  readonly filesHash: string;
}

export interface LabRecord extends LabIdentity {
  readonly taskCount: number;
  /** The times of the first test, and of the first after which all tasks passed, in ISO 8601. */
  readonly started: string;
  readonly finished?: string;
  /** The latest verdict of each tested task, with the `hashOfFiles` that it holds for. */
  readonly tasks: readonly StoredVerdict[];
  /** The verdicts for other versions of the lab, which another version of Kubarium may have. They do not count. */
  readonly otherTasks?: readonly (StoredVerdict & { readonly version: string })[];
}

export interface ResultLab extends LabIdentity {
  /** The student's own verdicts for exactly these files. They prove nothing. */
  readonly tasks: readonly Verdict[];
  readonly files: readonly ManifestFile[];
}

export const hashOfFiles = (files: readonly ManifestFile[]): string =>
  twoHashes(
    JSON.stringify(
      files.toSorted((a, b) => compareText(a.name, b.name)).map(({ name, text }) => [name, text]),
    ),
  )
    .map(hex8)
    .join("");

export const passedCount = (verdicts: readonly Verdict[]): number =>
  verdicts.filter(({ passed }) => passed).length;

/** A lab is done while the latest test of each task has passed. */
export const isLabDone = (record: LabRecord | undefined): boolean =>
  record !== undefined && passedCount(record.tasks) === record.taskCount;

export interface LabWork {
  readonly id: string;
  readonly lab: Lab;
  readonly files: readonly ManifestFile[];
}

/** The parts of a lab that its record depends on. */
export interface TestedWork extends Omit<LabWork, "lab"> {
  readonly lab: Pick<Lab, "title" | "version"> & { readonly tasks: readonly { readonly id: string }[] };
}

const allVerdictsOf = (record: LabRecord | undefined): NonNullable<LabRecord["otherTasks"]> => [
  ...(record?.tasks.map((task) => ({ ...task, version: record.version })) ?? []),
  ...(record?.otherTasks ?? []),
];

function withoutVersion(verdict: StoredVerdict & { readonly version: string }): StoredVerdict {
  const { version: _, ...task } = verdict;
  return task;
}

/** Keeps the stored dates, and the stored verdicts of the tasks that `next` has not tested. */
export function mergeLab(stored: LabRecord, next: LabRecord): LabRecord {
  const tested = allVerdictsOf(next);
  const kept = allVerdictsOf(stored).filter(
    (one) => !tested.some(({ id, version }) => id === one.id && version === one.version),
  );
  const tasks = kept.filter(({ version }) => version === next.version).map(withoutVersion);
  const otherTasks = [...(next.otherTasks ?? []), ...kept.filter(({ version }) => version !== next.version)];
  return {
    ...next,
    started: stored.started,
    ...(stored.finished !== undefined && { finished: stored.finished }),
    tasks: [...next.tasks, ...tasks],
    ...(otherTasks.length > 0 && { otherTasks }),
  };
}

/** Verdicts for another version of the lab move to `otherTasks`, and return when that version is tested. */
export function withVerdicts(
  before: LabRecord | undefined,
  { id, lab, files }: TestedWork,
  verdicts: readonly Verdict[],
  now: string,
): LabRecord {
  const { title, version } = lab;
  const filesHash = hashOfFiles(files);
  const earlier = allVerdictsOf(before);
  const otherTasks = earlier.filter(
    (one) => one.version !== version || !lab.tasks.some((task) => task.id === one.id),
  );
  const known = earlier.filter((one) => !otherTasks.includes(one)).map(withoutVersion);
  const all = [
    ...verdicts.map((verdict) => {
      const { untested: _, ...stored } = known.find((task) => task.id === verdict.id) ?? {};
      return { ...stored, ...verdictIn(verdict), filesHash };
    }),
    ...known,
  ];
  const tasks = lab.tasks.flatMap((task) => all.find((verdict) => verdict.id === task.id) ?? []);
  const isFinished = passedCount(tasks.filter((task) => task.filesHash === filesHash)) === lab.tasks.length;
  const dates = { started: now, ...(isFinished && { finished: now }), ...before };
  const hasOthers = otherTasks.length > 0 || before?.otherTasks !== undefined;
  return {
    ...dates,
    id,
    title,
    version,
    taskCount: lab.tasks.length,
    tasks,
    ...(hasOthers && { otherTasks }),
  };
}

/** Leaves out the verdicts that an edit has outdated, so that an honest file never contradicts the teacher's test. */
export function resultLabOf({ id, lab, files }: LabWork, record: LabRecord | undefined): ResultLab {
  const filesHash = hashOfFiles(files);
  const tested = record?.version === lab.version ? record.tasks : [];
  return {
    id,
    title: lab.title,
    version: lab.version,
    tasks: tested.filter((task) => task.filesHash === filesHash).map(verdictIn),
    files: files.map(({ name, text }) => ({ name, text })),
  };
}

export const isShortText = (text: unknown): text is string =>
  typeof text === "string" && text !== "" && text.length <= MAX_TEXT_LENGTH;

export const isListOf = <Item>(
  list: unknown,
  max: number,
  isItem: (item: unknown) => item is Item,
): list is Item[] => Array.isArray(list) && list.length <= max && list.every(isItem);

const isVerdict = (value: unknown): value is Verdict =>
  isRecord(value) && isId(value["id"]) && typeof value["passed"] === "boolean";

const hasIdentity = (value: unknown): value is Record<string, unknown> =>
  isRecord(value) && isId(value["id"]) && isShortText(value["title"]) && isShortText(value["version"]);

/** A name must stay inside its folder. */
const isFile = (value: unknown): value is ManifestFile =>
  isRecord(value) &&
  typeof value["text"] === "string" &&
  isShortText(value["name"]) &&
  value["name"].split("/").every((part) => !/^\.{0,2}$/.test(part));

export const isFileList = (value: unknown): value is ManifestFile[] =>
  isListOf(value, MAX_FILES, isFile) && new Set(value.map(({ name }) => name)).size === value.length;

export const isLabRecord = (value: unknown): value is LabRecord =>
  hasIdentity(value) &&
  Number.isInteger(value["taskCount"]) &&
  isListOf(value["otherTasks"] ?? [], Infinity, isVerdict) &&
  isTime(value["started"]) &&
  (value["finished"] === undefined || isTime(value["finished"])) &&
  isListOf(value["tasks"], MAX_TASKS, isVerdict);

export const isResultLab = (value: unknown): value is ResultLab =>
  hasIdentity(value) && isListOf(value["tasks"], MAX_TASKS, isVerdict) && isFileList(value["files"]);

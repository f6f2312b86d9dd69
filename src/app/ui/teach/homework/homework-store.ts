/** The teacher's ticked lessons and labs, and the opened files. Nothing here is stored. */
import { create } from "zustand";
import { MAX_RESULT_FILES } from "../../../../shared/contracts/result-kind";
import { isHidden } from "../../../../shared/contracts/result-archive";
import type { TaskResult } from "../../../labs/results";
import type { Lab } from "../../../lessons/format/lab";
import type { LabAttempt } from "../../../lessons/results/lab-rows";
import type { FileProblem, ResultFile } from "../../../lessons/results/report";
import { assignmentFromUrl } from "../../learn/lessons/lesson-url";
import type { LoadedLab } from "../../core/labs/lab-source";
import type { PickedFile } from "../../core/navigation/layers";
import { forgetTests } from "./test-queue";
import { readLabFile, readResults } from "./read-files";

export type HomeworkTab = "assign" | "results";

export interface OpenedVerdict {
  /** The student. */
  readonly name: string;
  readonly lab: Lab;
  readonly attempt: LabAttempt;
  readonly result: TaskResult;
}

interface HomeworkState {
  /** Null until a tab is chosen. */
  readonly tab: HomeworkTab | null;
  /** The ticked lessons and labs, in the order of ticking. Results are also checked against them. */
  readonly ticked: readonly string[];
  readonly files: readonly ResultFile[];
  /** The number of files that are being read. */
  readonly reading: number;
  /** The last files were refused, because they would exceed `MAX_RESULT_FILES`. */
  readonly hasRefused: boolean;
  /** The labs that the teacher has chosen to test with, by the key that results name. None is built in. */
  readonly chosenLabs: ReadonlyMap<string, LoadedLab>;
  /** The labs among the opened files. Any of them may be a student's. */
  readonly droppedLabs: readonly LoadedLab[];
  /** The error of the lab that was last dropped by itself. */
  readonly labProblem: FileProblem | null;
  /** By key, as the result files state them. */
  readonly labTitles: ReadonlyMap<string, string>;
  readonly verdict: OpenedVerdict | null;
  /** The verdict whose cell gets the focus back. */
  readonly lastOpened: TaskResult | null;
}

/** Files are read in parallel, but each may be a large archive. */
const BATCH_SIZE = 10;
const MAX_DROPPED_LABS = 20;

const NO_FILES = {
  files: [],
  hasRefused: false,
  droppedLabs: [],
  labProblem: null,
  verdict: null,
  lastOpened: null,
};

export const useHomework = create<HomeworkState>()(() => ({
  ...NO_FILES,
  tab: null,
  ticked: assignmentFromUrl()?.ids ?? [],
  reading: 0,
  chosenLabs: new Map(),
  labTitles: new Map(),
}));

export const showTab = (tab: HomeworkTab): void => useHomework.setState({ tab, lastOpened: null });
export const tickItems = (ids: readonly string[]): void =>
  useHomework.setState({ ticked: [...new Set(ids)] });
export const chooseLab = (key: string, copy: LoadedLab): void =>
  useHomework.setState(({ chosenLabs }) => ({ chosenLabs: new Map(chosenLabs).set(key, copy) }));
export const openVerdict = (verdict: OpenedVerdict): void =>
  useHomework.setState({ verdict, lastOpened: verdict.result });
export const closeVerdict = (): void => useHomework.setState({ verdict: null });

export function removeFiles(): void {
  useHomework.setState(NO_FILES);
  forgetTests();
}

/** The dialog passes its files again when more are dropped, and when it mounts again after a change of language. */
const added = new WeakSet<PickedFile>();

const readAny = async (picked: PickedFile): Promise<readonly (ResultFile | LoadedLab)[]> => {
  const lab = await readLabFile(picked);
  return lab ? [lab] : readResults(picked);
};

/** Only a lab that arrives alone, and not in a folder, is the teacher's choice. @returns false for any other file */
async function addOwnLab(picked: PickedFile): Promise<boolean> {
  const read = picked.path.includes("/") ? undefined : await readLabFile(picked);
  if (!read) return false;
  if ("lab" in read) chooseLab(read.key, read);
  useHomework.setState(({ tab, files, droppedLabs }) => ({
    // Without results to test, the lab is there for its link.
    tab: files.length === 0 ? "assign" : tab,
    labProblem: "content" in read && "key" in read.content ? { path: read.path, ...read.content } : null,
    droppedLabs: "lab" in read ? [read, ...droppedLabs].slice(0, MAX_DROPPED_LABS) : droppedLabs,
  }));
  return true;
}

export async function addFiles(picked: readonly PickedFile[]): Promise<void> {
  const fresh = picked.filter((one) => !added.has(one) && !isHidden(one.path));
  const [first] = fresh;
  if (!first) return;
  for (const one of fresh) added.add(one);
  if (fresh.length === 1 && (await addOwnLab(first))) return;
  const fits = (count: number): boolean => useHomework.getState().files.length + count <= MAX_RESULT_FILES;
  useHomework.setState({ tab: "results", hasRefused: !fits(fresh.length) });
  if (!fits(fresh.length)) return;
  useHomework.setState(({ reading }) => ({ reading: reading + fresh.length }));
  const all: (ResultFile | LoadedLab)[] = [];
  // Archives add files, so the limit is checked again after each batch.
  for (let at = 0; at < fresh.length && fits(all.length); at += BATCH_SIZE)
    all.push(...(await Promise.all(fresh.slice(at, at + BATCH_SIZE).map(readAny))).flat());
  const hasRefused = !fits(all.length);
  const [results, labs] = [all.filter((one) => "content" in one), all.filter((one) => "lab" in one)];
  const works = results.flatMap(({ content }) => ("key" in content ? [] : (content.labs ?? [])));
  useHomework.setState(({ files, reading, droppedLabs, labTitles }) => ({
    labTitles: new Map([...works.map(({ id, title }) => [id, title] as const), ...labTitles]),
    files: hasRefused || results.length === 0 ? files : [...files, ...results],
    droppedLabs: [...labs, ...droppedLabs].slice(0, MAX_DROPPED_LABS),
    reading: reading - fresh.length,
    hasRefused,
  }));
}

/** The teacher's ticked lessons and labs, and the opened files. Nothing here is stored. */
import { create } from "zustand";
import { MAX_RESULT_FILES } from "../../../../shared/contracts/result-kind";
import { hasCandidateName, isIgnored } from "../../../../shared/contracts/result-archive";
import { firstPart } from "../../../../shared/text/path";
import type { TaskResult } from "../../../labs/results";
import type { Lab } from "../../../lessons/format/lab";
import type { LabAttempt } from "../../../lessons/results/lab-rows";
import type { FileProblem, ResultFile } from "../../../lessons/results/report";
import { assignmentFromUrl, carriedQuery } from "../../learn/lessons/lesson-url";
import { ownCatalogs, type LoadedCatalog } from "../../core/incidents/catalog-source";
import { currentCarriedLabs, type LoadedLab } from "../../core/labs/lab-source";
import type { PickedFile } from "../../core/navigation/layers";
import { forgetTests } from "./test-queue";
import { readOwnFile, readResults, type OpenedFile } from "./read-files";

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
  /** The result that was last opened by itself, which a student may continue. */
  readonly single: ResultFile | null;
  /** The number of files that are being read. */
  readonly reading: number;
  /** The last files were refused, because they would exceed `MAX_RESULT_FILES`. */
  readonly hasRefused: boolean;
  /** The labs that the teacher has chosen to test with, by their key. None is built in. */
  readonly chosenLabs: ReadonlyMap<string, LoadedLab>;
  /** The labs among the opened files. Any of them may be a student's. */
  readonly droppedLabs: readonly LoadedLab[];
  /** The same for catalogs of incidents. */
  readonly chosenCatalogs: ReadonlyMap<string, LoadedCatalog>;
  readonly droppedCatalogs: readonly LoadedCatalog[];
  /** The error of the lab or catalog that was last dropped by itself. */
  readonly labProblem: FileProblem | null;
  /** By key, as the result files state them. */
  readonly labTitles: ReadonlyMap<string, string>;
  readonly verdict: OpenedVerdict | null;
  /** Set until this cell has taken the focus. */
  readonly cellToFocus: string | null;
}

/** Files are read in parallel, but each may be a large archive. */
const BATCH_SIZE = 10;
const MAX_DROPPED_LABS = 20;
/** A drop is read no further once it has yielded this many files of any kind. */
const MAX_READ_FILES = 20 * MAX_RESULT_FILES;

const NO_FILES = {
  files: [],
  single: null,
  hasRefused: false,
  droppedLabs: [],
  droppedCatalogs: [],
  chosenCatalogs: new Map<string, LoadedCatalog>(),
  labProblem: null,
  verdict: null,
  cellToFocus: null,
  chosenLabs: new Map<string, LoadedLab>(),
  labTitles: new Map<string, string>(),
};

export const useHomework = create<HomeworkState>()(() => ({
  ...NO_FILES,
  tab: null,
  ticked: (assignmentFromUrl() ?? assignmentFromUrl(carriedQuery()))?.ids ?? [],
  reading: 0,
}));

/** The own labs that can be assigned: those in this file, and the chosen ones, which replace them. */
export const assignableLabs = (chosenLabs: HomeworkState["chosenLabs"]): readonly LoadedLab[] => [
  ...new Map([...currentCarriedLabs(), ...chosenLabs.values()].map((one) => [one.key, one])).values(),
];

export const assignableCatalogs = (chosen: HomeworkState["chosenCatalogs"]): readonly LoadedCatalog[] => [
  ...new Map([...ownCatalogs.currentCarried().map((one) => [one.key, one] as const), ...chosen]).values(),
];

export const showTab = (tab: HomeworkTab): void => useHomework.setState({ tab, cellToFocus: null });
export const tickItems = (ids: readonly string[]): void =>
  useHomework.setState({ ticked: [...new Set(ids)] });
export const chooseLab = (loaded: LoadedLab): void =>
  useHomework.setState(({ chosenLabs }) => ({ chosenLabs: new Map(chosenLabs).set(loaded.key, loaded) }));
export const removeLab = (key: string): void =>
  useHomework.setState(({ chosenLabs }) => ({
    chosenLabs: new Map([...chosenLabs].filter(([other]) => other !== key)),
  }));
export const chooseCatalog = (loaded: LoadedCatalog): void =>
  useHomework.setState(({ chosenCatalogs }) => ({
    chosenCatalogs: new Map(chosenCatalogs).set(loaded.key, loaded),
  }));
export const removeCatalog = (key: string): void =>
  useHomework.setState(({ chosenCatalogs }) => ({
    chosenCatalogs: new Map([...chosenCatalogs].filter(([other]) => other !== key)),
  }));
export const openVerdict = (verdict: OpenedVerdict): void => useHomework.setState({ verdict });
export const closeVerdict = (): void => useHomework.setState({ verdict: null });

/** Stays the same while the row is tested, and in another language. */
export const cellIdOf = ({ version }: Lab, student: string, task: string): string =>
  JSON.stringify([version, student, task]);
export const focusCell = (cellToFocus: string | null): void => useHomework.setState({ cellToFocus });

export function removeFiles(): void {
  useHomework.setState(NO_FILES);
  forgetTests();
}

/** The dialog passes its files again when more are dropped, and when it mounts again after a change of language. */
const added = new WeakSet<PickedFile>();

/**
 * Only a lab or catalog that arrives alone, and not in a folder, is the teacher's choice.
 * @returns false for any other file
 */
async function addOwnFile(picked: PickedFile): Promise<boolean> {
  const read = picked.path.includes("/") ? undefined : await readOwnFile(picked);
  if (!read) return false;
  if ("lab" in read) chooseLab(read);
  if ("catalog" in read) chooseCatalog(read);
  useHomework.setState(({ tab, files }) => ({
    // Without results to test, the lab is there for its link.
    tab: files.length === 0 ? "assign" : tab,
    labProblem: "content" in read && "key" in read.content ? { path: read.path, ...read.content } : null,
  }));
  return true;
}

const resultCount = (files: readonly OpenedFile[]): number =>
  files.filter((one) => "content" in one && !("key" in one.content)).length;

const hasRoomFor = (files: readonly OpenedFile[]): boolean =>
  resultCount(useHomework.getState().files) + resultCount(files) <= MAX_RESULT_FILES;

/** Stops early once the results exceed their limit. */
async function readAll(picked: readonly PickedFile[]): Promise<readonly OpenedFile[]> {
  const all: OpenedFile[] = [];
  const selected = [...Map.groupBy(picked, ({ path }) => firstPart(path))].flatMap(([folder, files]) => {
    if (files.length <= MAX_RESULT_FILES) return files;
    all.push({ path: folder, content: { key: "many-files" } });
    return files.filter(({ path }) => hasCandidateName(path));
  });
  let at = 0;
  for (; at < selected.length && all.length < MAX_READ_FILES && hasRoomFor(all); at += BATCH_SIZE)
    for (const files of await Promise.all(selected.slice(at, at + BATCH_SIZE).map(readResults)))
      all.push(...files);
  for (const { path } of selected.slice(at)) all.push({ path, content: { key: "over-budget" } });
  return all;
}

export async function addFiles(picked: readonly PickedFile[]): Promise<void> {
  const fresh = picked.filter((one) => !added.has(one) && !isIgnored(one.path));
  const [first] = fresh;
  if (!first) return;
  for (const one of fresh) added.add(one);
  if (fresh.length === 1 && (await addOwnFile(first))) return;
  showTab("results");
  useHomework.setState(({ reading }) => ({
    single: null,
    hasRefused: false,
    reading: reading + fresh.length,
  }));
  const all = await readAll(fresh);
  const hasRefused = !hasRoomFor(all);
  const [results, labs] = [all.filter((one) => "content" in one), all.filter((one) => "lab" in one)];
  const catalogs = all.filter((one) => "catalog" in one);
  const works = results.flatMap(({ content }) => ("key" in content ? [] : (content.labs ?? [])));
  useHomework.setState(({ files, reading, droppedLabs, droppedCatalogs, labTitles }) => ({
    labTitles: new Map([...works.map(({ id, title }) => [id, title] as const), ...labTitles]),
    files: hasRefused || results.length === 0 ? files : [...files, ...results],
    droppedLabs: [...labs, ...droppedLabs].slice(0, MAX_DROPPED_LABS),
    droppedCatalogs: [...catalogs, ...droppedCatalogs].slice(0, MAX_DROPPED_LABS),
    single: (results.length === 1 && results[0]) || null,
    reading: reading - fresh.length,
    hasRefused,
  }));
}

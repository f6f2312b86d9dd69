/** The teacher's ticked lessons and opened result files. Nothing here is stored. */
import { create } from "zustand";
import { MAX_RESULT_FILES } from "../../../../shared/contracts/result-kind";
import { isHidden } from "../../../../shared/contracts/result-archive";
import type { ResultFile } from "../../../lessons/results/report";
import { assignmentFromUrl } from "../../learn/lessons/lesson-url";
import type { PickedFile } from "../../core/navigation/layers";
import { readResults } from "./read-files";

export type HomeworkTab = "assign" | "results";

interface HomeworkState {
  /** Null until a tab is chosen. */
  readonly tab: HomeworkTab | null;
  /** The ticked lessons, in the order of ticking. They are also the assignment that results are checked against. */
  readonly ticked: readonly string[];
  readonly files: readonly ResultFile[];
  /** The number of files that are being read. */
  readonly reading: number;
  /** The last files were refused, because they would exceed `MAX_RESULT_FILES`. */
  readonly hasRefused: boolean;
}

/** Files are read in parallel, but each may be a large archive. */
const BATCH_SIZE = 10;

export const useHomework = create<HomeworkState>()(() => ({
  tab: null,
  ticked: assignmentFromUrl()?.ids ?? [],
  files: [],
  reading: 0,
  hasRefused: false,
}));

export const showTab = (tab: HomeworkTab): void => useHomework.setState({ tab });
export const tickLessons = (ids: readonly string[]): void =>
  useHomework.setState({ ticked: [...new Set(ids)] });
export const removeFiles = (): void => useHomework.setState({ files: [], hasRefused: false });

/** The dialog passes its files again when more are dropped, and when it mounts again after a change of language. */
const added = new WeakSet<PickedFile>();

export async function addFiles(picked: readonly PickedFile[]): Promise<void> {
  const fresh = picked.filter((one) => !added.has(one) && !isHidden(one.path));
  if (fresh.length === 0) return;
  for (const one of fresh) added.add(one);
  const fits = (count: number): boolean => useHomework.getState().files.length + count <= MAX_RESULT_FILES;
  useHomework.setState({ tab: "results", hasRefused: !fits(fresh.length) });
  if (!fits(fresh.length)) return;
  useHomework.setState(({ reading }) => ({ reading: reading + fresh.length }));
  const results: ResultFile[] = [];
  // Archives add files, so the limit is checked again after each batch.
  for (let at = 0; at < fresh.length && fits(results.length); at += BATCH_SIZE)
    results.push(...(await Promise.all(fresh.slice(at, at + BATCH_SIZE).map(readResults))).flat());
  const hasRefused = !fits(results.length);
  useHomework.setState(({ files, reading }) => ({
    files: hasRefused ? files : [...files, ...results],
    reading: reading - fresh.length,
    hasRefused,
  }));
}

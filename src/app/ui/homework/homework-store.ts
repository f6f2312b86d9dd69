/** The teacher's ticked lessons and opened result files. Nothing here is stored. */
import { create } from "zustand";
import { MAX_RESULT_BYTES, RESULT_ENDING } from "../../../shared/contracts/result-kind";
import type { ResultFile } from "../../lessons/results/report";
import { readResult } from "../../lessons/results/result-file";
import { assignmentFromUrl } from "../lessons/lesson-url";
import { readTextFile } from "../persistence/files";
import type { PickedFile } from "../store/navigation/layers";

export type HomeworkTab = "assign" | "results";

interface HomeworkState {
  /** Null until a tab is chosen. */
  readonly tab: HomeworkTab | null;
  /** The ticked lessons, in the order of ticking. They are also the assignment that results are checked against. */
  readonly ticked: readonly string[];
  readonly files: readonly ResultFile[];
  /** The number of files that are being read. */
  readonly reading: number;
  /** The last files were refused, because they would exceed `MAX_FILES`. */
  readonly hasRefused: boolean;
}

export const MAX_FILES = 1000;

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

async function read({ path, file }: PickedFile): Promise<ResultFile> {
  if (file.size > MAX_RESULT_BYTES) return { path, content: { key: "not-a-result" } };
  try {
    return { path, content: readResult((await readTextFile(file)).content) };
  } catch {
    return { path, content: { key: path.endsWith(RESULT_ENDING) ? "damaged" : "not-a-result" } };
  }
}

/** A dialog that mounts again, as after a change of language, passes its files again. */
const added = new WeakSet<readonly PickedFile[]>();

export async function addFiles(picked: readonly PickedFile[]): Promise<void> {
  if (added.has(picked)) return;
  added.add(picked);
  // Operating systems add hidden files to folders.
  const visible = picked.filter(({ file }) => !file.name.startsWith("."));
  const { files, reading } = useHomework.getState();
  const hasRefused = files.length + reading + visible.length > MAX_FILES;
  useHomework.setState({
    tab: "results",
    hasRefused,
    reading: hasRefused ? reading : reading + visible.length,
  });
  if (hasRefused) return;
  const results = await Promise.all(visible.map(read));
  useHomework.setState((state) => ({
    files: [...state.files, ...results],
    reading: state.reading - results.length,
  }));
}

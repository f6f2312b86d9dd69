/** Reads a result file, a zip file of them, or a lab's file. */
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { hasResultName, MAX_RESULT_BYTES } from "../../../../shared/contracts/result-kind";
import {
  isZip,
  readArchive,
  sizeError,
  type ArchivedFile,
} from "../../../../shared/contracts/result-archive";
import { readJson } from "../../../../shared/data/read-json";
import { isLabFile } from "../../../lessons/format/read-lab";
import { hashOfFiles, isResultLab, type ResultLab } from "../../../lessons/results/lab-record";
import type { HandedInLab } from "../../../lessons/results/students";
import type { ResultFile } from "../../../lessons/results/report";
import { cleanName, readResult } from "../../../lessons/results/result-file";
import { readOwnLab, type LoadedLab } from "../../core/labs/lab-source";
import { readTextFile } from "../../core/persistence/files";
import type { PickedFile } from "../../core/navigation/layers";
import { forEachInSlices } from "../../core/scheduling/slices";

export type OpenedFile = ResultFile | LoadedLab;

const unreadable = (path: string): ResultFile => ({
  path,
  content: { key: hasResultName(path) ? "damaged" : "not-a-result" },
});

/** A function of its own, so that the closure holds only the blob. */
const readerOf =
  (blob: Blob): HandedInLab["readFiles"] =>
  async () => {
    const lab = readJson(await blob.text());
    return isResultLab(lab) ? lab.files : [];
  };

/** The browser keeps a blob outside the page's memory, and on disk if need be. */
function handedIn(lab: ResultLab): HandedInLab {
  const { id, title, version, tasks, files } = lab;
  return {
    id,
    version,
    title: cleanName(title),
    filesHash: hashOfFiles(files),
    tasks: tasks.map((task) => ({ id: task.id, passed: task.passed })),
    readFiles: readerOf(new Blob([JSON.stringify(lab)])),
  };
}

async function readOne(path: string, file: File): Promise<OpenedFile> {
  const labFile = await readLabFile({ path, file });
  if (labFile) return labFile;
  if (file.size > MAX_RESULT_BYTES) return { path, content: sizeError(path) };
  const content = readResult((await readTextFile(file)).content);
  if ("key" in content) return content.key === "not-a-result" ? unreadable(path) : { path, content };
  const { labs, ...result } = content;
  if (labs === undefined) return { path, content: result };
  const stored: HandedInLab[] = [];
  await forEachInSlices(labs, (lab) => stored.push(handedIn(lab)));
  return { path, content: { ...result, labs: stored } };
}

async function readZipFile(path: string, file: File): Promise<readonly OpenedFile[]> {
  const zip = new Uint8Array(await file.arrayBuffer());
  let entries: readonly ArchivedFile[] = [];
  function* steps(): Generator<undefined> {
    entries = yield* readArchive(path, zip);
  }
  await forEachInSlices(steps(), () => undefined);
  const results: OpenedFile[] = [];
  for (const { path, content } of entries)
    results.push(
      content instanceof Uint8Array
        ? await readOne(path, new File([content], path)).catch(() => unreadable(path))
        : { path, content },
    );
  return results;
}

/** Never rejects. */
export async function readResults({ path, file }: PickedFile): Promise<readonly OpenedFile[]> {
  try {
    // Office documents are zip files too.
    const isArchive =
      !/\.(?:docx|xlsx|pptx|od[tsp])$/i.test(path) &&
      isZip(new Uint8Array(await file.slice(0, 4).arrayBuffer()));
    if (!isArchive) return [await readOne(path, file)];
    if (file.size > MAX_FILE_BYTES) return [{ path, content: { key: "large-archive" } }];
    return await readZipFile(path, file);
  } catch {
    return [unreadable(path)];
  }
}

/** Undefined for a file that is no lab. Never rejects. */
export async function readLabFile({ path, file }: PickedFile): Promise<OpenedFile | undefined> {
  if (!/\.(?:md|markdown|txt)$/i.test(path) || file.size > MAX_RESULT_BYTES) return undefined;
  const source = (await readTextFile(file).catch(() => undefined))?.content;
  if (source === undefined || !isLabFile(source)) return undefined;
  const read = readOwnLab({ name: path, source });
  return "lab" in read ? read : { path, content: { key: "invalid-lab", problem: read.problems[0] } };
}

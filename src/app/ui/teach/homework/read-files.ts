/** Reads a result file, or a zip file of them. */
import { MAX_FILE_BYTES } from "../../../../shared/contracts/file-limit";
import { hasResultName, MAX_RESULT_BYTES } from "../../../../shared/contracts/result-kind";
import { isZip, readArchive, sizeError } from "../../../../shared/contracts/result-archive";
import type { ResultFile } from "../../../lessons/results/report";
import { readResult } from "../../../lessons/results/result-file";
import { readTextFile } from "../../core/persistence/files";
import type { PickedFile } from "../../core/navigation/layers";

const unreadable = (path: string): ResultFile => ({
  path,
  content: { key: hasResultName(path) ? "damaged" : "not-a-result" },
});

async function readOne(path: string, file: File): Promise<ResultFile> {
  if (file.size > MAX_RESULT_BYTES) return { path, content: sizeError(path) };
  const text = await readTextFile(file).catch(() => undefined);
  const content = text && readResult(text.content);
  return !content || ("key" in content && content.key === "not-a-result")
    ? unreadable(path)
    : { path, content };
}

/** Never rejects. */
export async function readResults({ path, file }: PickedFile): Promise<readonly ResultFile[]> {
  try {
    // Office documents are zip files too.
    const isArchive =
      !/\.(?:docx|xlsx|pptx|od[tsp])$/i.test(path) &&
      isZip(new Uint8Array(await file.slice(0, 4).arrayBuffer()));
    if (!isArchive) return [await readOne(path, file)];
    if (file.size > MAX_FILE_BYTES) return [{ path, content: { key: "large-archive" } }];
    return await Promise.all(
      readArchive(path, new Uint8Array(await file.arrayBuffer())).map(async ({ path, content }) =>
        content instanceof Uint8Array ? readOne(path, new File([content], path)) : { path, content },
      ),
    );
  } catch {
    return [unreadable(path)];
  }
}

/** Entry point for dropped or picked files. Detects each file's type from its content. */
import { persistenceMessages } from "../../i18n/persistence";
import { toastError } from "../actions/requests";
import { isLayerOpen, openLayer } from "../store/navigation";
import type { PickedFile } from "../store/navigation/layers";
import { setPendingLesson } from "../store/ui-store";
import { decode } from "./decode";
import { openWithConsent } from "./sensitive-content";
import { uploadFiles, uploadFolders, type TextFile } from "./manifests";
import { isDeck, isLesson, sessionIn } from "./file-types";
import { MAX_RESULT_BYTES, RESULT_ENDING, RESULT_KIND } from "../../../shared/contracts/result-kind";
import { MAX_FILE_BYTES } from "../../../shared/contracts/file-limit";

/** Larger files are treated as possible dumps and read off the main thread. */
const DUMP_THRESHOLD_BYTES = 1024 * 1024;

export async function readTextFile(file: File): Promise<TextFile> {
  if (file.size > MAX_FILE_BYTES)
    throw new Error(persistenceMessages().tooLarge(MAX_FILE_BYTES / 1024 / 1024));
  return { name: file.name, content: decode(new Uint8Array(await file.arrayBuffer())) };
}

/** True for possible cluster dumps: folders, archives, Node lists, or files too large to be handwritten. */
async function mayBeDump({ path, file }: PickedFile): Promise<boolean> {
  if (path.includes("/") || /\.(?:tar|tgz|gz|zip|xz)$/i.test(path)) return true;
  if (/^\s*\{\s*"format"/.test(await file.slice(0, 200).text())) return false;
  if (file.size > DUMP_THRESHOLD_BYTES) return true;
  return /\bkind["']?\s*:\s*["']?Node(?:List)?\b/.test((await readTextFile(file)).content);
}

/** Detects a homework result by its name, or by its content if it was renamed. */
async function hasResult(chosen: readonly PickedFile[]): Promise<boolean> {
  if (chosen.some(({ path }) => path.endsWith(RESULT_ENDING))) return true;
  const mark = new RegExp(`"kind"\\s*:\\s*"${RESULT_KIND}"`);
  for (const { path, file } of chosen) {
    if (file.size > MAX_RESULT_BYTES || !/\.(?:json|txt)$/i.test(path)) continue;
    const text = await readTextFile(file).catch(() => undefined);
    if (text && mark.test(text.content)) return true;
  }
  return false;
}

/**
 * A session or dump replaces the cluster. Other text files, except lessons, decks and homework results, go to the
 * workstation.
 */
async function open(chosen: readonly PickedFile[]): Promise<void> {
  // The dialog names each file that is no result.
  if (isLayerOpen("homework") || (await hasResult(chosen)))
    return openLayer({ name: "homework", files: chosen });
  for (const one of chosen) {
    // An unreadable file must not block the others.
    if (!(await mayBeDump(one).catch(() => chosen.length > 1))) continue;
    const { openDump } = await import("../store/dumps");
    if (await openDump(chosen)) return;
    break;
  }
  const { isRepository, pack } = await import("./repository");
  if (isRepository(chosen)) {
    const packed = await pack(chosen);
    if (packed.entries.length === 0) throw new Error(persistenceMessages().notText);
    return uploadFolders(packed);
  }
  const texts: TextFile[] = [];
  for (const { file } of chosen) texts.push(await readTextFile(file));
  const deck = texts.find(({ content }) => isDeck(content));
  if (deck !== undefined) return openLayer({ name: "deck", file: deck });
  const lesson = texts.find(({ content }) => isLesson(content));
  if (lesson !== undefined) {
    setPendingLesson(lesson);
    openLayer({ name: "lesson" });
    return;
  }
  const session = texts.map(({ content }) => sessionIn(content)).find(Boolean);
  await (session === undefined ? uploadFiles(texts) : openWithConsent(session));
}

export function openFiles(files: Iterable<File>): void {
  openChosen(Array.from(files, (file) => ({ path: file.webkitRelativePath || file.name, file })));
}

const cannotOpen =
  (names: string) =>
  (error: unknown): void =>
    toastError(persistenceMessages().notOpened(names), error);

/** Limits the file names listed in an error toast. */
const MAX_NAMES = 3;

function openChosen(files: readonly PickedFile[]): void {
  if (files.length === 0) return;
  const more = files.length > MAX_NAMES ? " …" : "";
  const names = `${files
    .slice(0, MAX_NAMES)
    .map(({ path }) => path)
    .join(", ")}${more}`;
  open(files).catch(cannotOpen(names));
}

/** Accepts files dropped anywhere on the page. */
export function listenForDrops(): void {
  const hasFiles = ({ dataTransfer }: DragEvent): boolean => dataTransfer?.types.includes("Files") ?? false;
  window.addEventListener("dragover", (event) => {
    if (hasFiles(event)) event.preventDefault();
  });
  window.addEventListener("drop", (event) => {
    if (!hasFiles(event)) return;
    event.preventDefault();
    const entries = Array.from(event.dataTransfer?.items ?? [], (item) => item.webkitGetAsEntry());
    if (entries.some((entry) => entry?.isDirectory)) {
      import("./folders")
        .then(({ filesIn }) => filesIn(entries, cannotOpen))
        .then(openChosen, cannotOpen(""));
    } else openFiles(event.dataTransfer?.files ?? []);
  });
}

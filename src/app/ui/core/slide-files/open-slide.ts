/** **Open in Files** for a slide. Import this lazily. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import type { SlideObjects } from "../../../../shared/contracts/slide-objects";
import type { Slide } from "../../../../shared/contracts/slides";
import { baseName } from "../../../../shared/text/path";
import { slideFileMessages } from "../../../i18n/slide-files";
import { openLayer } from "../navigation/navigation";
import { toast } from "../settings/ui-store";
import {
  createFolder,
  loadFolders,
  openFolder,
  showFile,
  useFolders,
  type Folder,
} from "../files/folder-store";
import { slideFolder } from "./slide-folder";

/** Compares only texts, since a folder may have shortened or changed a name. */
function holdsExactly(folder: Folder, files: readonly ManifestFile[]): boolean {
  const texts = new Set(folder.files.map(({ text }) => text));
  return folder.files.length === files.length && files.every(({ text }) => texts.has(text));
}

/** The index of the object whose excerpt the step shows, or -1. */
function excerptedIndex({ code }: Pick<Slide, "code">, { objects }: SlideObjects): number {
  const [excerpt] = code?.kind === "yaml" ? code.excerpts : [];
  if (!excerpt) return -1;
  const named = objects.filter(({ name }) => name === baseName(excerpt.name));
  const found = named.find(({ kind }) => kind.toLowerCase() === excerpt.kind.toLowerCase()) ?? named[0];
  return found ? objects.indexOf(found) : -1;
}

/**
 * Opens the folder that has exactly the slide's files, or else a new one, so an edited folder stays as it is.
 * @returns false if the slide has no files
 */
export async function openSlideFolder(
  slide: Pick<Slide, "title" | "code">,
  found: SlideObjects,
): Promise<boolean> {
  const { name, files } = slideFolder(slide.title, found);
  if (files.length === 0) {
    toast("info", slideFileMessages().none, slideFileMessages().noneWhy);
    return false;
  }
  await loadFolders();
  const folder =
    useFolders.getState().folders.find((one) => holdsExactly(one, files)) ?? createFolder(name, files);
  openFolder(folder.id);
  // Prerequisites come first, since the manifests may not work without them.
  const first = files[found.prerequisites.length > 0 ? 0 : Math.max(0, excerptedIndex(slide, found))];
  showFile(folder.files.find(({ text }) => text === first?.text)?.name ?? "");
  openLayer({ name: "files" });
  return true;
}

/** Restores a lab's files and verdicts from a result file. */
import type { ManifestFile } from "../../../../shared/contracts/manifests";
import { readLab } from "../../../lessons/format/read-lab";
import { findLab } from "../../../lessons/units/labs";
import { hashOfFiles, type ResultLab } from "../../../lessons/results/lab-record";
import { loadFolders } from "../files/folder-store";
import { labFolderId } from "../files/limits";
import { labFolderName, readLabFiles } from "./lab-folder";
import { labRecordOf, recordVerdicts } from "./lab-progress";
import { loadLab, type LoadedLab } from "./lab-source";
import { restoreFolder, type Conflicts, type RestoredFolder } from "./restore-folder";

export interface RestoredLab extends RestoredFolder {
  /** False if this browser lacks the lab itself. */
  readonly isKnown: boolean;
}

/** A folder has the starter files of the language in which the lab was first opened. */
async function starterFilesOf({ key, lab }: LoadedLab): Promise<readonly ManifestFile[]> {
  const builtIn = findLab(key);
  if (!builtIn) return lab.starterFiles;
  const sources = await Promise.allSettled([builtIn.loadFile("en"), builtIn.loadFile("de")]);
  return sources.flatMap((source) => {
    const read = source.status === "fulfilled" ? readLab(source.value) : undefined;
    return read?.ok ? read.lab.starterFiles : [];
  });
}

/** The browser's own verdicts for the same files stay. A lab with a record is tested again when it opens. */
function restoreVerdicts(saved: ResultLab, { lab }: LoadedLab, time: string): void {
  const record = labRecordOf(saved.id);
  // The verdicts of another version show as they do in the browser that saved them, until the next test.
  if (!record)
    return recordVerdicts({ ...saved, lab: { ...lab, version: saved.version } }, saved.tasks, time);
  const hash = hashOfFiles(saved.files);
  const tested =
    record.version === lab.version ? record.tasks.filter(({ filesHash }) => filesHash === hash) : [];
  const verdicts =
    lab.version === saved.version
      ? saved.tasks.filter(({ id }) => !tested.some((task) => task.id === id))
      : [];
  if (verdicts.length > 0) recordVerdicts({ id: saved.id, lab, files: saved.files }, verdicts, time);
}

/**
 * Throws, and changes nothing, if the files exceed a folder's limits.
 * @param time when the result was saved
 */
export async function restoreLab(
  saved: ResultLab,
  time: string,
  conflicts: Conflicts = "keep",
): Promise<RestoredLab> {
  const loaded = await loadLab(saved.id);
  const isKnown = loaded !== undefined;
  if (saved.files.length === 0) return { restored: [], kept: [], isKnown };
  const starters = loaded ? await starterFilesOf(loaded) : [];
  await loadFolders();
  const name = labFolderName(saved.id, { ...loaded?.lab, title: saved.title });
  const outcome = restoreFolder({ id: labFolderId(saved.id), name, files: saved.files }, starters, conflicts);
  const files = (await readLabFiles(saved.id)) ?? [];
  // A saved course has the lab's record, if there is one.
  const hasProgress = saved.tasks.length > 0 || (conflicts !== "both" && outcome.restored.length > 0);
  // A result lists only the tested tasks, so without the lab they could pass for all.
  if (loaded && hasProgress && (hashOfFiles(files) === hashOfFiles(saved.files) || !labRecordOf(saved.id)))
    restoreVerdicts(saved, loaded, time);
  return { ...outcome, isKnown };
}

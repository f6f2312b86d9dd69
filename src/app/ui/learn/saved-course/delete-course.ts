/** Deletes the learner's progress and solutions, so that the computer's next user starts afresh. */
import { deleteFolder, loadFolders, useFolders } from "../../core/files/folder-store";
import { hasLabWork } from "../../core/labs/restore-folder";
import { clearPassed } from "../../core/navigation/controller";
import { EXERCISE_CHOICES } from "../../core/navigation/layers";
import { closeLayer } from "../../core/navigation/navigation";
import { clearProgress } from "../../core/progress/progress-store";
import { removeDraft } from "../controller-editor/drafts";

/** The learner's other folders and their own controller stay. */
export async function deleteCourse(): Promise<void> {
  // Each of them still holds its work, and would store it again.
  closeLayer("lesson", "lab", "incident", "controller");
  await loadFolders();
  for (const { id } of useFolders.getState().folders.filter(hasLabWork)) deleteFolder(id);
  for (const id of EXERCISE_CHOICES) if (id !== "own") removeDraft(id);
  clearPassed();
  clearProgress();
}

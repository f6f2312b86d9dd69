import { openController, type ExerciseChoice } from "../store/controller";
import { useUi } from "../store/ui-store";
import { closeLessonPanel } from "./layers";

/** Opens the controller editor in place of any lesson, and keeps the cluster. */
export function writeController(exercise?: ExerciseChoice): void {
  if (useUi.getState().learning) closeLessonPanel();
  openController(exercise);
}

import { USER_CONTROLLER } from "../../shared/contracts/components";
import { openController, type ExerciseChoice } from "../store/controller";
import { useUi } from "../store/ui-store";
import { openInside } from "./inside-actions";
import { closeLessonPanel } from "./layers";

/** Opens the controller editor and its inside view in place of any lesson, and keeps the cluster. */
export function writeController(exercise?: ExerciseChoice): void {
  if (useUi.getState().learning) closeLessonPanel();
  openController(exercise);
  openInside({ component: USER_CONTROLLER });
}

import { USER_CONTROLLER } from "../../../shared/contracts/components";
import { openController } from "../store/controller";
import { closeLayer } from "../store/navigation";
import type { ExerciseChoice } from "../store/navigation/layers";
import { openInside } from "./inside-actions";

/** Opens the controller editor and its inside view in place of any lesson, and keeps the cluster. */
export function writeController(exercise?: ExerciseChoice): void {
  closeLayer("lesson");
  openController(exercise);
  openInside({ component: USER_CONTROLLER });
}

import { USER_CONTROLLER } from "../../../../shared/contracts/components";
import { openController } from "../navigation/controller";
import { closeLayer } from "../navigation/navigation";
import type { ExerciseChoice } from "../navigation/layers";
import { openInside } from "./inside-actions";

/** Opens the controller editor and its inside view in place of any lesson, and keeps the cluster. */
export function writeController(exercise?: ExerciseChoice): void {
  closeLayer("lesson");
  openController(exercise);
  openInside({ component: USER_CONTROLLER });
}

import { USER_CONTROLLER } from "../../../../shared/contracts/components";
import { openController } from "../navigation/controller";
import { closeLayer, isLayerOpen } from "../navigation/navigation";
import type { ExerciseChoice } from "../navigation/layers";
import { afterStageRequests, useStage } from "../session/stage";
import { openInside } from "./inside-actions";

/** Opens the controller editor and its inside view in place of any lesson. */
export function writeController(exercise?: ExerciseChoice): void {
  closeLayer("lesson");
  openController(exercise);
  // The return to the user's cluster would close an earlier view.
  const show = (): unknown =>
    isLayerOpen("controller") && !isLayerOpen("tests") && openInside({ component: USER_CONTROLLER });
  if (useStage.getState().pending === 0) show();
  else void afterStageRequests().then(show);
}

import type { ControllerPicture } from "../../../scene/inside/controller-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawController(_view: InsideView<ControllerPicture>): Drawing {
  return { stations: [], idle: insideWords().controller.idle, picture: null };
}

import type { SchedulerPicture } from "../../../scene/inside/scheduler-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawScheduler(_view: InsideView<SchedulerPicture>): Drawing {
  return { stations: [], idle: insideWords().scheduler.idle, picture: null };
}

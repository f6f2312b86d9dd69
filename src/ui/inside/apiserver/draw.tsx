import type { ApiserverPicture } from "../../../scene/inside/apiserver-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawApiserver(_view: InsideView<ApiserverPicture>): Drawing {
  return { stations: [], idle: insideWords().apiserver.idle, picture: null };
}

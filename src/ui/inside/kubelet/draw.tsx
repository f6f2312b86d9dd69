import type { KubeletPicture } from "../../../scene/inside/kubelet-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawKubelet(_view: InsideView<KubeletPicture>): Drawing {
  return { stations: [], idle: insideWords().kubelet.idle, picture: null };
}

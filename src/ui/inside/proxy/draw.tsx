import type { ProxyPicture } from "../../../scene/inside/proxy-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawProxy(_view: InsideView<ProxyPicture>): Drawing {
  return { stations: [], idle: insideWords().proxy.idle, picture: null };
}

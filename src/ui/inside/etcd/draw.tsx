import type { EtcdPicture } from "../../../scene/inside/etcd-types";
import type { InsideView } from "../../../scene/inside/types";
import { insideWords } from "../../i18n/inside";
import type { Drawing } from "../drawing";

export function drawEtcd(_view: InsideView<EtcdPicture>): Drawing {
  return { stations: [], idle: insideWords().etcd.idle, picture: null };
}

import type { InsideView } from "../../../../scene/inside/types";
import { drawApiserver } from "./apiserver/draw";
import { drawController } from "./controller/draw";
import { drawCustom } from "./custom/draw";
import type { Drawing } from "./drawing";
import { drawElection } from "./election";
import { drawEtcd } from "./etcd/draw";
import { drawKubelet } from "./kubelet/draw";
import { drawProxy } from "./proxy/draw";
import { drawScheduler } from "./scheduler/draw";

/** Builds the stations, captions and React content of an inside view, by component kind. */
export function draw(view: InsideView): Drawing {
  const { picture, election } = view;
  if (election) return drawElection(view, election);
  switch (picture.kind) {
    case "apiserver":
      return drawApiserver({ ...view, picture });
    case "controller":
      return drawController({ ...view, picture });
    case "custom":
      return drawCustom({ ...view, picture });
    case "etcd":
      return drawEtcd({ ...view, picture });
    case "kubelet":
      return drawKubelet({ ...view, picture });
    case "proxy":
      return drawProxy({ ...view, picture });
    case "scheduler":
      return drawScheduler({ ...view, picture });
  }
}

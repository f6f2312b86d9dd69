import { controllerRevisions } from "../../api/kinds/controller-revision";
import type { ControllerRevision } from "../../api/types";
import type { Informer } from "../../client/informer";
import { indexByController } from "../../client/lister";
import type { ControllerContext } from "../framework/context";

/** Returns the ControllerRevision informer, indexed by owner. */
export function revisionInformer({ informers }: ControllerContext): Informer<ControllerRevision> {
  const informer = informers.informer(controllerRevisions);
  indexByController(informer);
  return informer;
}

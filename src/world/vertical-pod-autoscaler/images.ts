import { mutating } from "../kit/admission-review";
import { controllerImage, imageRunning, startController, type Controller } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import type { Executable } from "../kit/runtime";
import { standInThat } from "../kit/stand-in";
import { resized, scaleVertically } from "./autoscaler";

const VPA = "registry.k8s.io/autoscaling/vpa";

const controller: Controller = (client, { context }) => scaleVertically(client, context.container.image);

const admission: Executable = (call) => {
  startController(call, controller);
  return standInThat(
    call,
    mutating((review) => resized(call.process, review)),
  );
};

export const IMAGES: readonly Entry[] = [
  controllerImage(`${VPA}-recommender ${VPA}-updater`, controller),
  { ...imageRunning(`${VPA}-admission-controller`, 30, admission), callsApi: true },
];

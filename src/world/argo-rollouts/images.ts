import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { rolloutController } from "./controller";

export const IMAGES: readonly Entry[] = [
  controllerImage("quay.io/argoproj/argo-rollouts", rolloutController),
];

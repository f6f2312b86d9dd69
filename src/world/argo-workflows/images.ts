import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { flow } from "./controller";

export const IMAGES: readonly Entry[] = [controllerImage("quay.io/argoproj/workflow-controller", flow)];

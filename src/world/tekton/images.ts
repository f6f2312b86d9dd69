import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { tekton } from "./controller";

export const IMAGES: readonly Entry[] = [controllerImage("ghcr.io/tektoncd/pipeline/controller", tekton)];

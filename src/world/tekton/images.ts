import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { Runs } from "./controller";

export const IMAGES: readonly Entry[] = [
  controllerImage("ghcr.io/tektoncd/pipeline/controller", (client) => new Runs(client).run()),
];

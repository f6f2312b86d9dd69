import { controllerImage } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { fluxController } from "./controllers";

export const IMAGES: readonly Entry[] = [
  controllerImage("ghcr.io/fluxcd/source-controller", fluxController),
  {
    ...controllerImage(
      "ghcr.io/fluxcd/kustomize-controller ghcr.io/fluxcd/helm-controller",
      fluxController,
      50,
    ),
    more: ["helm", "kubectl"],
  },
];

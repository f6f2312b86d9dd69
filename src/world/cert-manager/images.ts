import { controllerProgram, imageRunning } from "../kit/controller-image";
import type { Entry } from "../kit/entry";
import { CertManager } from "./controller";

const controller = controllerProgram(
  (client, call) => new CertManager(client, call).start(),
  "cert-manager-controller",
);

export const IMAGES: readonly Entry[] = [
  { ...imageRunning("quay.io/jetstack/cert-manager-controller", 25, controller), tags: "*", callsApi: true },
];

import type { ControllerPicture } from "./controller-types";
import type { Reader } from "./reader";

export const controllerReader: Reader<ControllerPicture> = {
  matters: () => true,
  picture: () => ({ kind: "controller" }),
};

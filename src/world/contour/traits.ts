import type { Traits } from "../kit/runtime";

export const CONTROLLER_NAME = "projectcontour.io/ingress-controller";
export const TRAITS: Traits = { ingressControllers: { [CONTROLLER_NAME]: {} } };

import type { Traits } from "../kit/runtime";

export const CONTROLLER_NAME = "k8s.io/ingress-nginx";

/** A chart puts its release's name before that of the Service. */
export const TRAITS: Traits = {
  ingressControllers: { [CONTROLLER_NAME]: { service: /ingress-nginx[\w-]*-controller$/ } },
};

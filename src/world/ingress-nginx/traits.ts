import type { Traits } from "../kit/runtime";

export const CONTROLLER_NAME = "k8s.io/ingress-nginx";

/** The chart prefixes the Service name with the release name. */
export const TRAITS: Traits = {
  ingressControllers: { [CONTROLLER_NAME]: { service: /ingress-nginx[\w-]*-controller$/ } },
};

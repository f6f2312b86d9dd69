import type { TrafficTarget } from "../../cluster/traffic/published-site";

/** The id of the target's `ServiceView`. */
export const targetId = ({ kind, namespace, name }: TrafficTarget): string =>
  `${kind === "Ingress" ? "Ingress/" : ""}${namespace}/${name}`;

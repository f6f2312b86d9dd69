import type { TrafficTarget } from "../../cluster/traffic/published-site";

/** The name of the users' target, with its namespace unless that is `default`. */
export const targetLabel = ({ namespace, name }: TrafficTarget): string =>
  namespace === "default" ? name : `${namespace}/${name}`;

/** The id of the target's `ServiceView`. */
export const targetId = ({ kind, namespace, name }: TrafficTarget): string =>
  `${kind === "Ingress" ? "Ingress/" : ""}${namespace}/${name}`;

import type { Cluster } from "../../cluster/cluster";
import { SITE } from "../../cluster/traffic/published-site";

/**
 * The state of the cloud load balancer of `web`.
 * - `none`: users always connect through a node port, an Ingress or a Gateway, or call another Service.
 * - `pending`: no request has succeeded through it yet. Users connect to a node port until it has an address.
 */
export function loadBalancerState({
  config,
  recorded,
  machines: { users },
}: Cluster): "none" | "pending" | "serving" {
  if (users.service !== SITE) return "none";
  const service = recorded.services.get(SITE);
  if (!config.cloud || service?.spec.type !== "LoadBalancer" || users.control.target()?.host !== undefined)
    return "none";
  const ip = service.status.loadBalancer?.ingress?.[0]?.ip;
  return ip !== undefined && users.hasReached(ip) ? "serving" : "pending";
}

import type { Cluster } from "../../sim/cluster/cluster";
import { SITE } from "../../sim/cluster/traffic/published-site";

/**
 * The state of the cloud load balancer through which users enter.
 * - `none`: they use a node port for good, or an Ingress or a Gateway.
 * - `pending`: it has no address, or no request has succeeded at that address. Until it has one, they use a node port.
 */
export function loadBalancerState({
  config,
  recorded,
  machines: { users },
}: Cluster): "none" | "pending" | "serving" {
  const service = recorded.services.get(SITE);
  if (!config.cloud || service?.spec.type !== "LoadBalancer" || users.control.target()?.host !== undefined)
    return "none";
  const ip = service.status.loadBalancer?.ingress?.[0]?.ip;
  return ip !== undefined && users.hasReached(ip) ? "serving" : "pending";
}

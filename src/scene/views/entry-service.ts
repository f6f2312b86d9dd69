import type { Service } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";

/** The Service of the ingress or gateway controller that receives users' requests. Undefined if they pass none. */
export function entryService({ machines, recorded }: Cluster): Service | undefined {
  const site = machines.users.control.target();
  if (site?.host === undefined) return undefined;
  return [...recorded.services.values()].find(
    ({ spec, status }) =>
      status.loadBalancer?.ingress?.some(({ ip }) => ip === site.ip) ||
      spec.ports?.some(({ nodePort }) => nodePort === site.port),
  );
}

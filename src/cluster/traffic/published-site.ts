/** Finds the address at which external users reach the Service `web`. */
import { Lazy } from "../../shared/lazy";
import type { Network } from "../../machine/kernel/network";
import type { Site } from "../../kubernetes/node/traffic/users";
import type { Recorded } from "../recorded";

/** Finds the name that an Ingress or a Gateway gives to a Service. */
export const namedSites = new Lazy<(recorded: Recorded, service: string) => Site | undefined>(
  "the site lookup",
);

/** The Service that external users call. */
export const SITE = "default/web";

/** Prefers an Ingress or Gateway name to the Service's own address. Returns undefined if the site is not exposed. */
export function publishedSite(recorded: Recorded, network: Network): Site | undefined {
  recorded.refresh();
  const isNamed = recorded.ingresses.size + recorded.httpRoutes.size > 0;
  return (isNamed ? namedSites.get()(recorded, SITE) : undefined) ?? byService(recorded, network);
}

function byService({ services }: Recorded, network: Network): Site | undefined {
  const service = services.get(SITE);
  const port = service?.spec.ports?.[0];
  if (service === undefined || port === undefined) return undefined;
  const ip = service.status.loadBalancer?.ingress?.[0]?.ip;
  if (ip !== undefined) return { ip, port: port.port };
  const worker = [...network.hosts.values()].find((h) => h.kind === "worker");
  if (worker === undefined || port.nodePort === undefined) return undefined;
  return { ip: worker.ip, port: port.nodePort };
}

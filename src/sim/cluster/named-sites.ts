/** Finds the host name and path under which an Ingress or Gateway publishes a Service. */
import type { Ingress } from "../api/types";
import type { Site } from "../node/traffic/users";
import type { Recorded } from "./recorded";
import { world } from "../world";

const isOfController = (name: string): boolean =>
  world.traits
    .get()
    .flatMap(({ ingressControllers = {} }) => Object.values(ingressControllers))
    .some(({ service }) => service?.test(name));

interface Sought {
  readonly namespace: string;
  readonly name: string;
}

/** @param service `namespace/name` */
export function siteByName(recorded: Recorded, service: string): Site | undefined {
  const [namespace = "", name = ""] = service.split("/");
  return byIngress(recorded, { namespace, name }) ?? byGateway(recorded, { namespace, name });
}

function byIngress({ ingresses, services }: Recorded, { namespace, name }: Sought): Site | undefined {
  for (const ingress of ingresses.values()) {
    const ip = ingress.status.loadBalancer?.ingress?.[0]?.ip;
    const place = ingress.metadata.namespace === namespace ? placeIn(ingress, name) : undefined;
    if (ip === undefined || place === undefined) continue;
    const isSafe = (ingress.spec.tls ?? []).length > 0;
    // Without a cloud, the address is a machine's, and the port is the controller's node port.
    const spec = [...services.values()].find(({ metadata }) => isOfController(metadata.name))?.spec;
    const ports = spec?.type === "NodePort" ? spec.ports : undefined;
    const port = isSafe ? 443 : 80;
    return { ip, port: ports?.find((p) => p.port === port)?.nodePort ?? port, ...place };
  }
  return undefined;
}

/** Returns an Ingress's first host and path that route to the Service. */
function placeIn({ spec }: Ingress, name: string): Pick<Site, "host" | "path"> | undefined {
  for (const { host, http } of spec.rules ?? []) {
    const found = http?.paths.find(({ backend }) => backend.service?.name === name);
    if (found !== undefined) return { host: nameOf(host), path: plain(found.path) };
  }
  return undefined;
}

function byGateway({ gateways, httpRoutes }: Recorded, { namespace, name }: Sought): Site | undefined {
  for (const { metadata, spec } of httpRoutes.values()) {
    // A user-defined CRD might not require a spec.
    const { rules, parentRefs, hostnames } = (spec as typeof spec | undefined) ?? {};
    const rule = rules?.find(({ backendRefs }) => backendRefs?.some((to) => to.name === name));
    const parent = metadata.namespace === namespace ? parentRefs?.[0] : undefined;
    if (rule === undefined || parent === undefined) continue;
    const gateway = gateways.get(`${parent.namespace ?? namespace}/${parent.name}`);
    const ip = gateway?.status?.addresses?.[0]?.value;
    const { listeners = [] } = gateway?.spec ?? {};
    const listener = listeners.find((one) => one.name === parent.sectionName) ?? listeners[0];
    if (ip === undefined || listener === undefined) continue;
    const host = nameOf(hostnames?.[0] ?? listener.hostname);
    return { ip, port: listener.port, host, path: plain(rule.matches?.[0]?.path?.value) };
  }
  return undefined;
}

/** Turns a wildcard host into a matching name. "" means that clients use the IP address. */
const nameOf = (host = ""): string => host.replace("*", "www");

/** Returns the literal prefix of a path that may be a regular expression. */
const plain = (path = "/"): string => /^[\w/.~-]*/.exec(path)?.[0] || "/";

/** Resolves a Service port to its pod endpoints. */
import { serviceOfSlice, type Endpoints, type EndpointSlice, type Service } from "./api";
import type { Informer } from "./client";

type Slice = Pick<EndpointSlice, "ports" | "endpoints">;

/** Lookups for Services and their endpoints. */
export interface Backends {
  service(key: string): Service | undefined;
  slices(key: string): readonly Slice[];
}

export const backendsFrom = (services: Informer<Service>, slices: Informer<EndpointSlice>): Backends => {
  slices.index("service", serviceOfSlice);
  return {
    service: (key) => services.get(key),
    slices: (key) => slices.byIndex("service", key),
  };
};

/** Uses Endpoints, for programs that predate EndpointSlices. */
export const backendsOfOld = (services: Informer<Service>, all: Informer<Endpoints>): Backends => ({
  service: (key) => services.get(key),
  slices: (key) =>
    (all.get(key)?.subsets ?? []).map(({ ports = [], addresses = [] }) => ({
      ports,
      endpoints: addresses.map(({ ip }) => ({ addresses: [ip] })),
    })),
});

type ServicePort = NonNullable<Service["spec"]["ports"]>[number];

/**
 * Returns a Service port's ready endpoints as `ip:port`, or the hostname for an ExternalName Service. The port is
 * matched by number, name or target port. Returns undefined if it does not exist.
 */
export function endpointsOf(
  service: Service,
  port: string,
  slices: readonly Slice[],
  acceptsTargetPort = true,
): readonly string[] | undefined {
  const { ports = [], type, externalName = "" } = service.spec;
  const found = ports.find(
    (p: ServicePort) =>
      String(p.port) === port || p.name === port || (acceptsTargetPort && String(p.targetPort) === port),
  );
  if (type === "ExternalName") return [`${externalName}:${found?.port ?? port}`];
  if (found === undefined) return undefined;
  const addresses = new Set<string>();
  for (const { ports: open = [], endpoints } of slices) {
    for (const { name = "", port: number } of open) {
      if (name !== (found.name ?? "") || number === undefined) continue;
      for (const endpoint of endpoints ?? [])
        if (endpoint.conditions?.ready !== false) addresses.add(`${endpoint.addresses[0]}:${number}`);
    }
  }
  return [...addresses];
}

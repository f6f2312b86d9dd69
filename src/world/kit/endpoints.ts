/** Resolves a Service port to its pod endpoints. */
import { serviceOfSlice, type Endpoints, type EndpointSlice, type Service } from "./api";
import type { Informer } from "./client";

type Slice = Pick<EndpointSlice, "ports" | "endpoints">;

/** What is known of Services and of what stands behind them. */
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

/** For programs that are older than EndpointSlices. */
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
 * The addresses behind a port, as `ip:port`: those of ready pods, or of an ExternalName the name. A port is called by
 * its number, its name, or what it is in the pods; undefined: the Service has no such port.
 */
export function endpointsOf(
  service: Service,
  port: string,
  slices: readonly Slice[],
): readonly string[] | undefined {
  const { ports = [], type, externalName = "" } = service.spec;
  const found = ports.find(
    (p: ServicePort) => String(p.port) === port || p.name === port || String(p.targetPort) === port,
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

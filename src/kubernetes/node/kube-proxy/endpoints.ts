/** Parses endpoints for rules, once per EndpointSlice object. All nodes share both the object and the result. */
import type { EndpointSlice } from "../../api/types";

/** One address and port behind a Service. */
export interface Endpoint {
  readonly ip: string;
  readonly port: number;
  readonly nodeName: string;
  readonly pod?: string | undefined;
  readonly ready: boolean;
  /** Able to serve, even if terminating. */
  readonly serving: boolean;
  readonly terminating: boolean;
}

type ByPort = ReadonlyMap<string, readonly Endpoint[]>;

const parsed = new WeakMap<EndpointSlice, ByPort>();

/** The endpoints of a slice by the name of their port. */
export function endpointsOf(slice: EndpointSlice): ByPort {
  const known = parsed.get(slice);
  if (known !== undefined) return known;
  const made = parse(slice);
  parsed.set(slice, made);
  return made;
}

function parse(slice: EndpointSlice): ByPort {
  const byPort = new Map<string, Endpoint[]>();
  for (const { name, port } of slice.ports ?? []) {
    if (port === undefined) continue;
    const list: Endpoint[] = [];
    for (const { addresses, conditions, nodeName, targetRef } of slice.endpoints) {
      const ip = addresses[0];
      if (ip === undefined) continue;
      const ready = conditions?.ready !== false;
      const serving = conditions?.serving ?? ready;
      const terminating = conditions?.terminating === true;
      list.push({ ip, port, nodeName: nodeName ?? "", pod: targetRef?.name, ready, serving, terminating });
    }
    byPort.set(name ?? "", list);
  }
  return byPort;
}

/**
 * Deduplicates by address and port. If a terminating pod's IP has been reused, the new pod wins
 * (`pkg/proxy/endpointslicecache.go`).
 */
export function distinct(endpoints: readonly Endpoint[]): readonly Endpoint[] {
  const found = new Map<string, Endpoint>();
  for (const endpoint of endpoints) {
    const key = `${endpoint.ip}:${endpoint.port}`;
    const other = found.get(key);
    if (other === undefined || (other.terminating && !endpoint.terminating)) found.set(key, endpoint);
  }
  return found.size === endpoints.length ? endpoints : [...found.values()];
}

const counts = new WeakMap<EndpointSlice, readonly [ready: number, usable: number]>();

/** The number of usable endpoints of a Service's first port. Each slice is counted once for all nodes. */
export function countUsable(slices: readonly EndpointSlice[]): number {
  let [ready, all] = [0, 0];
  for (const slice of slices) {
    let count = counts.get(slice);
    if (!count) {
      const [first = []] = endpointsOf(slice).values();
      const list = usable(first);
      counts.set(slice, (count = [list[0]?.ready ? list.length : 0, list.length]));
    }
    ready += count[0];
    all += count[1];
  }
  return ready || all;
}

/**
 * The endpoints that get traffic: the ready ones, or else terminating ones that are still serving
 * (`pkg/proxy/topology.go`).
 */
export function usable(endpoints: readonly Endpoint[]): readonly Endpoint[] {
  const ready = endpoints.filter((e) => e.ready);
  return ready.length > 0 ? ready : endpoints.filter((e) => e.serving && e.terminating);
}

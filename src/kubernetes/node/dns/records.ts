/** Resolves cluster names from cached API objects (CoreDNS `plugin/kubernetes`). */
import type { EndpointSlice, Service } from "../../api/types";
import type { DnsAnswer, DnsType } from "../../../machine/wire/dns";
import { lazyRecords } from "./lazy-records";

export interface ServiceLookup {
  service(namespace: string, name: string): Service | undefined;
  slices(namespace: string, service: string): Iterable<EndpointSlice>;
  hasNamespace(name: string): boolean;
  /** For reverse lookups. */
  allServices(): Iterable<Service>;
}

const NXDOMAIN: DnsAnswer = { code: "NXDOMAIN", addresses: [] };
const NOTHING: DnsAnswer = { code: "NOERROR", addresses: [] };

interface Port {
  readonly name: string;
  readonly protocol: string;
  readonly port: number;
}

/** A target that a Service name resolves to. */
export interface Place {
  readonly name: string;
  readonly address: string;
  readonly ports: readonly Port[];
}

/** Resolves a fully qualified name such as `web.default.svc.cluster.local`. External names return NXDOMAIN. */
export function lookUp(name: string, domain: string, known: ServiceLookup, type: DnsType = "A"): DnsAnswer {
  if (!name.endsWith(`.${domain}`)) return NXDOMAIN;
  const labels = name.slice(0, -domain.length - 1).split(".");
  const kind = labels.pop();
  const namespace = labels.pop();
  if (namespace === undefined) return kind === "svc" || kind === "pod" ? NOTHING : NXDOMAIN;
  if (kind === "pod") return podAnswer(labels, known.hasNamespace(namespace), type);
  if (kind !== "svc") return NXDOMAIN;
  const service = labels.pop();
  if (service === undefined) return known.hasNamespace(namespace) ? NOTHING : NXDOMAIN;
  const found = known.service(namespace, service);
  if (found === undefined) return NXDOMAIN;
  const { externalName = "" } = found.spec;
  if (found.spec.type === "ExternalName") {
    const data = externalName.toLowerCase().replace(/\.$/, "");
    return labels.length > 0 ? NXDOMAIN : { ...NOTHING, records: [{ name, type: "CNAME", data }] };
  }
  // A prefix such as `_http._tcp` selects a named port.
  const [portName, protocol] = labels[0]?.startsWith("_") === true ? labels.splice(0, 2) : [];
  const own = `${service}.${namespace}.svc.${domain}`;
  const places = placesOf(found, own, known.slices(namespace, service), labels.join("."))?.map((place) => ({
    ...place,
    ports: place.ports.filter((port) => portName === undefined || isNamed(port, portName, protocol)),
  }));
  if (places === undefined) return NXDOMAIN;
  if (portName !== undefined && places.every(({ ports }) => ports.length === 0)) return NXDOMAIN;
  if (type === "SRV") return lazyRecords.get().servicesAt(name, places);
  return type === "A" || type === "ANY"
    ? { code: "NOERROR", addresses: [...new Set(places.map(({ address }) => address))] }
    : NOTHING;
}

const isNamed = (port: Port, name: string, protocol = ""): boolean =>
  `_${port.name}` === name && `_${port.protocol.toLowerCase()}` === protocol;

/**
 * Returns the cluster IP, or the endpoints of a headless Service. A `host` selects among the endpoints of any Service,
 * and gives undefined if none has that name.
 */
export function placesOf(
  { spec }: Service,
  name: string,
  slices: Iterable<EndpointSlice>,
  host: string,
): readonly Place[] | undefined {
  const { clusterIP = "" } = spec;
  if (host === "" && clusterIP !== "" && clusterIP !== "None") {
    const ports = (spec.ports ?? []).map((p) => ({ name: "", protocol: "TCP", ...p }));
    return [{ name, address: clusterIP, ports }];
  }
  const places: Place[] = [];
  for (const { endpoints, ports: list } of slices) {
    const ports = (list ?? []).map((p) => ({ name: "", protocol: "TCP", port: 0, ...p }));
    for (const endpoint of endpoints ?? []) {
      const address = endpoint.addresses[0];
      if (address === undefined || endpoint.conditions?.ready === false) continue;
      const dashed = address.replaceAll(".", "-");
      const called = endpoint.hostname ?? dashed;
      if (host === "" || called === host || dashed === host)
        places.push({ name: `${called}.${name}`, address, ports });
    }
  }
  return places.length === 0 && host !== "" ? undefined : places;
}

/** Resolves `10-244-1-2.default.pod.cluster.local` without checking that the pod exists (`pods insecure`). */
function podAnswer(labels: readonly string[], inNamespace: boolean, type: DnsType): DnsAnswer {
  const address = labels.join(".").replaceAll("-", ".");
  const isAddress = labels.length === 1 && /^(?:\d{1,3}\.){3}\d{1,3}$/.test(address);
  if (!inNamespace || !isAddress) return NXDOMAIN;
  return type === "A" ? { code: "NOERROR", addresses: [address] } : NOTHING;
}

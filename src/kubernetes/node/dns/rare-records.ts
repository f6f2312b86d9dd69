/** SRV and PTR records, which the simulated programs do not need. */
import type { DnsAnswer, DnsRecord } from "../../../machine/wire/dns";
import { placesOf, type ServiceLookup, type Place } from "./records";

/** Builds an SRV record for each target and port, plus the targets' address records. */
export function servicesAt(name: string, places: readonly Place[]): DnsAnswer {
  const all = places.flatMap((place) => place.ports.map(({ port }) => ({ port, target: place.name })));
  const weight = Math.floor(100 / Math.max(1, all.length));
  const records: DnsRecord[] = all.map(({ port, target }) => ({
    name,
    type: "SRV",
    data: `0 ${weight} ${port} ${target}`,
  }));
  for (const place of places)
    if (place.ports.length > 0)
      records.push({ name: place.name, type: "A", data: place.address, isExtra: true });
  return { code: "NOERROR", addresses: [], records };
}

/** Resolves a reverse lookup such as `7.0.96.10.in-addr.arpa`. */
export function ownersOf(name: string, domain: string, known: ServiceLookup): DnsAnswer {
  const address = name
    .replace(/\.in-addr\.arpa$/, "")
    .split(".")
    .reverse()
    .join(".");
  const found: string[] = [];
  for (const service of known.allServices()) {
    const { name: own, namespace } = service.metadata;
    const whole = `${own}.${namespace}.svc.${domain}`;
    if (service.spec.clusterIP === address) found.push(whole);
    else if (service.spec.clusterIP === "None")
      for (const place of placesOf(service, whole, known.slices(namespace, own), "") ?? [])
        if (place.address === address) found.push(place.name);
  }
  if (found.length === 0) return { code: "NXDOMAIN", addresses: [] };
  return { code: "NOERROR", addresses: [], records: found.map((data) => ({ name, type: "PTR", data })) };
}

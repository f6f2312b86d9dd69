/** The way to the world outside: no machine of it is simulated, but firewalls stand before it. */
import { PORTS } from "../api/ports";
import type { Protocol } from "../kernel/host";
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import { MS, type Micros } from "../kernel/time";
import type { DnsAnswer, DnsQuery } from "../wire/dns";
import { isOutside, NAME_SERVERS, outsideAddress } from "./sites";

/** How long a site of the world outside takes to answer. */
const FAR: Micros = 90 * MS;

/**
 * Waits until the world outside has answered at an address, or for `patience` if a firewall stops who asks.
 * @returns undefined: the address is none of the world outside
 */
export function* reachOutside(
  process: Process,
  ip: string,
  port: number,
  patience: Micros,
  protocol: Protocol = "TCP",
): Task<boolean | undefined> {
  if (!isOutside(ip)) return undefined;
  const { host, ip: source } = process;
  const packet = { protocol, source, ip, port };
  const isStopped = (host.packetFilter?.(packet, false) ?? host.ownFilter?.(packet, false)) !== undefined;
  if (!isStopped && protocol === "TCP") process.reportGap("address", ip);
  yield isStopped ? patience : FAR;
  return !isStopped;
}

/** Asks one name server, once: one of the cluster, or one of the world outside. undefined: it says nothing. */
export function* askServer(
  process: Process,
  server: string,
  query: DnsQuery,
  timeout: Micros,
): Task<DnsAnswer | undefined> {
  if (NAME_SERVERS.has(server)) {
    if ((yield* reachOutside(process, server, PORTS.dns.port, timeout, "UDP")) !== true) return undefined;
    const address = outsideAddress(query.name);
    if (address === undefined) return { code: "NXDOMAIN", addresses: [] };
    return { code: "NOERROR", addresses: (query.type ?? "A") === "A" ? [address] : [] };
  }
  const connection = process.connect(server, PORTS.dns.port, { protocol: "UDP" });
  const result = yield* connection.call(query, { timeout });
  connection.close();
  // Whoever listens on that port answers so.
  return result.ok ? (result.value as DnsAnswer) : undefined;
}

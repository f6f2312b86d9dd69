/** Access to the internet. External hosts are not simulated, but firewalls apply. */
import { PORTS } from "../../shared/kubernetes/ports";
import type { Protocol } from "../kernel/host";
import type { Process } from "../kernel/process";
import type { Task } from "../kernel/task";
import { MS, type Micros } from "../kernel/time";
import type { DnsAnswer, DnsQuery } from "../wire/dns";
import { isOutside, NAME_SERVERS, outsideAddress } from "./sites";

const EXTERNAL_LATENCY: Micros = 90 * MS;

/**
 * Waits for an external address to respond, or for `timeout` if a firewall blocks the caller.
 * @returns undefined if the address is not external
 */
export function* reachOutside(
  process: Process,
  ip: string,
  port: number,
  timeout: Micros,
  protocol: Protocol = "TCP",
): Task<boolean | undefined> {
  if (!isOutside(ip)) return undefined;
  const { host, ip: source } = process;
  const packet = { protocol, source, ip, port };
  const filteredBy = host.packetFilter?.(packet, false);
  const isStopped = (filteredBy ?? host.firewall?.(packet, false)) !== undefined;
  process.kernel.span?.emit("external", { packet, filteredBy, isBlocked: isStopped });
  if (!isStopped && protocol === "TCP") process.reportGap("address", ip);
  yield isStopped ? timeout : EXTERNAL_LATENCY;
  return !isStopped;
}

/** Sends one query to a cluster or external name server. Returns undefined if there is no response. */
export function* queryNameServer(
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
  // Any listener on the DNS port responds with this type.
  return result.ok ? (result.value as DnsAnswer) : undefined;
}

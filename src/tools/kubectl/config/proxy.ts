/** Selects a SOCKS proxy from the kubeconfig or the environment (Go's `httpproxy`). */
import { addressBits, isWithin, parseCidr } from "../../../kubernetes/api/notation/cidr";
import type { Destination } from "../../../kubernetes/api/requests/socks";
import type { ProgramIo } from "../../../machine/userland/io";

/** Whether a NO_PROXY entry matches a host by name, domain or CIDR. */
function covers(entry: string, host: string): boolean {
  const block = parseCidr(entry);
  if (block !== undefined) return isWithin(addressBits(host) ?? "", block);
  const name = entry.replace(/:\d+$/, "").replace(/^\*?\./, "");
  return entry === "*" || host === name || (name !== "" && host.endsWith(`.${name}`));
}

function fromEnvironment({ env }: ProgramIo, server: string): string | undefined {
  const [, scheme = "", host = ""] = /^(\w+):\/\/([^:/]*)/.exec(server) ?? [];
  const variable = (name: string): string | undefined => env.get(name.toUpperCase()) || env.get(name);
  const exempt = ["localhost", "127.0.0.0/8", ...(variable("no_proxy") ?? "").split(",")];
  return exempt.some((entry) => covers(entry.trim(), host)) ? undefined : variable(`${scheme}_proxy`);
}

/** Returns the SOCKS proxy, if any. HTTP proxies are not simulated and are ignored. */
export function proxyOf(
  io: ProgramIo,
  server: string,
  proxyUrl: string | undefined,
): Destination | undefined {
  const [, host, port = "1080"] =
    /^socks5h?:\/\/(?:[^/@]*@)?([^:/]+)(?::(\d+))?/.exec(proxyUrl || fromEnvironment(io, server) || "") ?? [];
  return host === undefined ? undefined : { host, port: Number(port) };
}

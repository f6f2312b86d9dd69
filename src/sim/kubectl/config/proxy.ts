/** The SOCKS proxy on the way to a server, by the kubeconfig or the environment (Go's `httpproxy`). */
import { addressBits, isWithin, parseCidr } from "../../api/notation/cidr";
import type { Destination } from "../../api/requests/socks";
import type { ProgramIo } from "../../userland/io";

/** Does an entry of NO_PROXY name a host: itself, its domain or its block? */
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

/** undefined: there is none, or one of HTTP, as none of these runs here. */
export function proxyOf(io: ProgramIo, server: string, given: string | undefined): Destination | undefined {
  const [, host, port = "1080"] =
    /^socks5h?:\/\/(?:[^/@]*@)?([^:/]+)(?::(\d+))?/.exec(given || fromEnvironment(io, server) || "") ?? [];
  return host === undefined ? undefined : { host, port: Number(port) };
}

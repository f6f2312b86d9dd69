/** Names of hosts in Gateways and their routes: `shop.example`, `*.example`, or `*` for all. */

const ANY = "*";

/** Which names a listener and a route have in common; undefined: none. */
export function commonHost(listener: string | undefined, route: string | undefined): string | undefined {
  const [a, b] = [listener || ANY, route || ANY];
  if (covers(a, b)) return b;
  return covers(b, a) ? a : undefined;
}

/** Is a name, or all that a wildcard stands for, among those of another? */
export function covers(pattern: string, name: string): boolean {
  if (pattern === ANY || pattern === name) return true;
  return pattern.startsWith("*.") && name.endsWith(pattern.slice(1)) && name !== pattern.slice(2);
}

/** The most specific host pattern that matches `name`. */
export function bestHost(hosts: Iterable<string>, name: string): string | undefined {
  let best: string | undefined;
  for (const host of hosts) {
    if (!covers(host, name)) continue;
    if (best === undefined || host === name || (best !== name && host.length > best.length)) best = host;
  }
  return best;
}

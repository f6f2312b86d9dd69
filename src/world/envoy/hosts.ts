/** Hostname matching for Gateways and routes: `shop.example`, `*.example`, or `*` for any host. */

const ANY = "*";

/** The intersection of a listener's and a route's hostnames, or undefined if it is empty. */
export function commonHost(listener: string | undefined, route: string | undefined): string | undefined {
  const [a, b] = [listener || ANY, route || ANY];
  if (covers(a, b)) return b;
  return covers(b, a) ? a : undefined;
}

/** Whether `pattern` fully covers `name`, which may itself be a wildcard. */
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

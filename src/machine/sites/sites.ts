/** Names and addresses of the simulated internet. Site content loads lazily. */
import { ipNumber, ipText } from "../../shared/encoding/ipv4";
import { world } from "../world";

/** A documentation range (RFC 5737; the cloud uses the others), shared by DNS lookups and HTTP requests. */
const NETWORK = "198.51.100.";

export interface SiteResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface Sites {
  /** The host names that resolve. */
  readonly hosts: readonly string[];
  /** A hint shown when the requested site is not simulated. */
  readonly hint: string;
  /** Fetches from a site. `path` begins with a slash; `login` is `USER:PASSWORD`. */
  readonly visit: (host: string, path: string, login?: string) => SiteResponse;
}

/** Resolves an external host name to an IPv4 address. Returns undefined for an unknown name. */
export function outsideAddress(name: string): string | undefined {
  // nip.io and sslip.io resolve to the address embedded in the name: `shop.10.0.1.1.nip.io`.
  const own = /(?:^|[.-])((?:\d{1,3}[.-]){3}\d{1,3})\.(?:nip|sslip)\.io$/
    .exec(name)?.[1]
    ?.replaceAll("-", ".");
  if (own !== undefined && ipText(ipNumber(own)) === own) return own;
  const at = world.sites.get().hosts.indexOf(name);
  return at < 0 ? undefined : `${NETWORK}${at + 1}`;
}

/** The machines' name server, which resolves external names. */
export const RESOLVER = "10.255.0.53";

/** External name servers. Users also ping them to test internet connectivity. */
export const NAME_SERVERS: ReadonlySet<string> = new Set([
  RESOLVER,
  "1.1.1.1",
  "1.0.0.1",
  "8.8.8.8",
  "8.8.4.4",
  "9.9.9.9",
]);

export const isOutside = (address: string): boolean =>
  address.startsWith(NETWORK) || NAME_SERVERS.has(address);

/** Echo sites: httpbin.org, and services that return the client's IP address. */
import { own } from "../kit/shared";
import type { SiteResponse } from "../kit/shell";

/** The cluster's public IP address, from the documentation range (RFC 5737). */
const WE = "192.0.2.1";

const MIRRORS_OF_US = ["api.ipify.org", "checkip.amazonaws.com", "icanhazip.com", "ifconfig.me", "ipinfo.io"];

export const SERVICE_HOSTS: readonly string[] = ["httpbin.org", ...MIRRORS_OF_US];

const siteResponse = (status: number, type: string, body: string): SiteResponse => ({
  status,
  headers: { "content-type": type },
  body,
});

const json = (value: unknown): SiteResponse =>
  siteResponse(200, "application/json", `${JSON.stringify(value, null, 2)}\n`);

const describeRequest = (host: string, path: string): Readonly<Record<string, unknown>> => ({
  args: Object.fromEntries(
    [...path.matchAll(/[?&]([^=&#]+)=?([^&#]*)/g)].map(([, name, value]) => [name, value]),
  ),
  headers: { Host: host },
  origin: WE,
  url: `https://${host}${path}`,
});

/** Static pages of httpbin.org. */
const PAGES: Readonly<Record<string, SiteResponse>> = {
  "/": siteResponse(200, "text/html; charset=utf-8", "<!DOCTYPE html>\n<title>httpbin.org</title>\n"),
  "/html": siteResponse(
    200,
    "text/html; charset=utf-8",
    "<!DOCTYPE html>\n<h1>Herman Melville - Moby-Dick</h1>\n",
  ),
  "/ip": json({ origin: WE }),
  "/robots.txt": siteResponse(200, "text/plain", "User-agent: *\nDisallow: /deny\n"),
};

/** A file that a sample app downloads. Under `sites/`, it would appear as a repository with a single file. */
const NUMBER = "raw.githubusercontent.com/sixeyed/kiamol/master/ch03/numbers/rng";

/** Returns undefined for URLs that this module does not serve. */
export function served(host: string, path: string, login: string): SiteResponse | undefined {
  if (host + path === NUMBER) return siteResponse(200, "text/plain; charset=utf-8", "42\n");
  if (MIRRORS_OF_US.includes(host))
    return host === "ipinfo.io" && !path.startsWith("/ip")
      ? json({ ip: WE })
      : siteResponse(200, "text/plain", `${WE}\n`);
  if (host !== "httpbin.org") return undefined;
  const page = path.replace(/[?#].*$/, "");
  const status = /^\/status\/([1-5]\d\d)$/.exec(page)?.[1];
  if (status !== undefined) return siteResponse(Number(status), "text/html; charset=utf-8", "");
  const [, user, password] = /^\/basic-auth\/([^/]+)\/(.+)$/.exec(page) ?? [];
  if (user !== undefined)
    return login === `${user}:${password}`
      ? json({ authenticated: true, user })
      : siteResponse(401, "text/plain", "");
  if (/^\/(?:get|headers|anything(?:\/.*)?|delay\/\d+)$/.test(page)) return json(describeRequest(host, path));
  return own(PAGES, page) ?? siteResponse(404, "text/html; charset=utf-8", "<title>404 Not Found</title>\n");
}

/** Serves the page and the bridge's connection details. */
import { forbidden } from "../../../kubernetes/api/requests/status";
import {
  BRIDGE_META,
  BRIDGE_PATH,
  KEY_HEADER,
  TWIN_PATH,
  type BridgeOffer,
} from "../../../app/worker/protocol/bridge";
import { errorResponse } from "../response";
import { TOKEN_PATH } from "../guard";
import { targetOf } from "../handler";
import { PAGE_HEADERS, pageFiles } from "../page-files";

export interface SiteOptions {
  /** The folder of the built page. */
  readonly dir: string;
  /** Allowed values of the Host header. */
  readonly hosts: () => ReadonlySet<string>;
  /** Exchanges a URL key for the offer. Returns undefined for a wrong or used key. */
  readonly offer: (key: string) => BridgeOffer | undefined;
  /** Exchanges a URL secret for the twin's JSON. Returns undefined for a wrong or used secret. */
  readonly twin: (key: string) => string | undefined;
}

/** True if the request comes from this server's page or, without an Origin, from a local tool. */
export function isTrustedRequest(headers: Headers, hosts: ReadonlySet<string>): boolean {
  const host = (headers.get("host") ?? "").toLowerCase();
  const origin = headers.get("origin");
  // A DNS rebinding attack carries the attacker's name in the Host header.
  return hosts.has(host) && (origin === null || origin === `http://${host}`);
}

/** Serves the page and the offer. Requests with a token are left to the API handler. */
export function site({
  dir,
  hosts,
  offer,
  twin,
}: SiteOptions): (request: Request) => Promise<Response | undefined> {
  const files = pageFiles(dir, BRIDGE_META);
  return async (request) => {
    const target = targetOf(request);
    if (target.startsWith(TOKEN_PATH) || request.headers.has("authorization")) return undefined;
    if (request.method !== "GET" && request.method !== "HEAD") return undefined;
    if (!isTrustedRequest(request.headers, hosts())) return errorResponse(forbidden(NOTHING, "", FOREIGN));
    // Concatenate, since a relative URL with two leading slashes would name another host.
    const { pathname } = new URL(`http://127.0.0.1${target}`);
    if (pathname === BRIDGE_PATH) return respondWithKey(request, (key) => jsonOf(offer(key)));
    if (pathname === TWIN_PATH) return respondWithKey(request, twin);
    return files(request, pathname);
  };
}

const NOTHING = { group: "", resource: "" } as const;
const FOREIGN = "only the page served by this server may send this request";

const jsonOf = (value: unknown): string | undefined => JSON.stringify(value);

/** Responds with the content that the request's key unlocks. */
function respondWithKey({ headers }: Request, lookup: (key: string) => string | undefined): Response {
  // Other origins could not read the response, but are rejected outright anyway.
  if (headers.get("sec-fetch-site") !== "same-origin") return errorResponse(forbidden(NOTHING, "", FOREIGN));
  const found = lookup(headers.get(KEY_HEADER) ?? "");
  if (found === undefined)
    return errorResponse(forbidden(NOTHING, "", "this key is invalid or has already been used"));
  const type = { "content-type": "application/json", "cache-control": "no-store" };
  return new Response(found, { headers: { ...type, ...PAGE_HEADERS } });
}

/** The HTTP routes exposed to a class: the page's files and the client's role. */
import { CLASS_META, CLASS_PATH, type ClassOffer } from "../../../shared/contracts/class-offer";
import { targetOf } from "../handler";
import { PAGE_HEADERS, pageFiles } from "../page-files";
import type { AllowedHosts } from "./allowed-hosts";

/** Only top-level files and `assets` belong to the page. Other build output is not exposed. */
const FILE = /^\/(?:assets\/)?[^/]*$/;

/** @param offer returns the offer for the request's key or code, and undefined without a valid one */
export function classSite(
  dir: string,
  names: () => AllowedHosts,
  offer: (request: Request) => ClassOffer | "limited" | undefined,
): (request: Request) => Promise<Response> {
  const files = pageFiles(dir, CLASS_META);
  return async (request) => {
    if (request.method !== "GET" && request.method !== "HEAD")
      return textResponse(405, "this endpoint is read-only");
    if (!names().allowsHost(request.headers.get("host")))
      return textResponse(403, `the address of this class is ${names().address}`);
    // Concatenate, since a relative URL with two leading slashes would name another host.
    const { pathname } = new URL(`http://127.0.0.1${targetOf(request)}`);
    if (pathname === CLASS_PATH) {
      const found = offer(request);
      if (found === undefined) return textResponse(403, "this class needs its key or its code");
      if (found === "limited") return textResponse(429, "too many wrong codes: try again in a few seconds");
      return Response.json(found, { headers: { "cache-control": "no-store", ...PAGE_HEADERS } });
    }
    return FILE.test(pathname) ? files(request, pathname) : textResponse(404, "not found");
  };
}

function textResponse(status: number, text: string): Response {
  const headers = { "content-type": "text/plain; charset=utf-8", connection: "close", ...PAGE_HEADERS };
  return new Response(`${text}\n`, { status, headers });
}

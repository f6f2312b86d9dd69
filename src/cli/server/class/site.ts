/** The HTTP routes exposed to a class: the page's files and the client's role. */
import {
  CLASS_KEY_HEADER,
  CLASS_META,
  CLASS_PATH,
  type ClassOffer,
} from "../../../shared/contracts/class-offer";
import { targetOf } from "../handler";
import { PAGE_HEADERS, pageFiles } from "../page-files";
import type { AllowedHosts } from "./allowed-hosts";

/** Only top-level files and `assets` belong to the page. Other build output is not exposed. */
const FILE = /^\/(?:assets\/)?[^/]*$/;

/** @param offer returns the offer for a console key or no key, and undefined for a wrong key */
export function classSite(
  dir: string,
  names: () => AllowedHosts,
  offer: (key: string | null) => ClassOffer | undefined,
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
      const found = offer(request.headers.get(CLASS_KEY_HEADER));
      if (found === undefined)
        return textResponse(403, "this key belongs to another class: open the console's URL again");
      return Response.json(found, { headers: { "cache-control": "no-store", ...PAGE_HEADERS } });
    }
    return FILE.test(pathname) ? files(request, pathname) : textResponse(404, "not found");
  };
}

function textResponse(status: number, text: string): Response {
  const headers = { "content-type": "text/plain; charset=utf-8", connection: "close", ...PAGE_HEADERS };
  return new Response(`${text}\n`, { status, headers });
}

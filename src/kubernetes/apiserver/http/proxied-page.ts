import type { ApiResponse } from "../../../shared/http/http";

/** HTML attributes that contain URLs (apimachinery `pkg/util/proxy/transport.go`). */
const LEADING = "href|src|action|cite|data|poster|formaction|background|longdesc|usemap";
/** Matches a URL attribute with a root-relative path. */
const LINK = new RegExp(String.raw`(<[a-z][^<>]*?\s(?:${LEADING})\s*=\s*["'])(\/(?!\/)[^"']*)`, "gi");

/** Rewrites a response's links to go through the proxy subresource. */
export function withLinksTo(proxyPrefix: string, response: ApiResponse): ApiResponse {
  const { headers, body } = response;
  const through = (path: string): string => (path.startsWith(proxyPrefix) ? path : proxyPrefix + path);
  const { location, "content-type": type = "" } = headers as Record<string, string | undefined>;
  const moved = location?.startsWith("/") === true && !location.startsWith("//");
  const isPage = typeof body === "string" && type.startsWith("text/html");
  if (!moved && !isPage) return response;
  return {
    ...response,
    headers: moved ? { ...headers, location: through(location) } : headers,
    body: isPage ? body.replace(LINK, (_, before: string, path: string) => before + through(path)) : body,
  };
}

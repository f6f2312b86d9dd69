import { textOfBytes } from "../../shared/encoding/bytes-text";
import { ok } from "../../shared/result";
import { findResource } from "../../kubernetes/api/registry";
import { parseRequestInfo } from "../../kubernetes/api/requests/request-info";
import type { HttpRequestSpec } from "../../cluster/commands";
import { forwardRequest, errorResponse } from "./response";
import type { Backend } from "./backend";
import { parseBody, readBody } from "./body";
import type { ClientTime } from "./client-time";
import type { Guard } from "./guard";
import { RequestTime } from "./request-time";

/** A web-standard request handler. */
export type Handler = (request: Request) => Promise<Response>;

/** Headers that matter to an API server. The rest are hop-by-hop or secret. */
const FORWARDED_HEADERS = ["accept", "content-type", "if-none-match", "user-agent"] as const;
/** Prefix of the `kubectl --as` headers. */
const IMPERSONATION = "impersonate-";

/** Headers that apply only to the client's connection or this server. */
const LOCAL_HEADERS = new Set([
  "authorization",
  "connection",
  "content-length",
  "host",
  "keep-alive",
  "transfer-encoding",
]);

/**
 * CSP for pages proxied from pods. They may share an origin with Kubarium's page, whose storage their scripts could
 * otherwise read.
 */
const SANDBOX = "sandbox allow-forms allow-modals allow-popups allow-scripts";

/** The raw path and query, which `URL` would normalize. The target `*` becomes a path that matches nothing. */
export function targetOf(request: Request): string {
  const at = request.url.indexOf("/", "https://".length);
  return at < 0 ? "/*" : request.url.slice(at);
}

/** The headers to forward to the API server. */
export function headersFor(headers: Headers): Record<string, string> {
  const passed: Record<string, string> = {};
  for (const name of FORWARDED_HEADERS) {
    const value = headers.get(name);
    if (value !== null) passed[name] = value;
  }
  for (const [name, value] of headers) if (name.startsWith(IMPERSONATION)) passed[name] = value;
  return passed;
}

/** The headers to forward to a proxied pod, Service or node. */
function proxyHeaders(headers: Headers): Record<string, string> {
  return Object.fromEntries([...headers].filter(([name]) => !LOCAL_HEADERS.has(name)));
}

/** Serves the API by sending each admitted request from the simulated workstation. */
export function apiHandler(backend: Backend, guard: () => Guard, clock: ClientTime): Handler {
  return async (request) => {
    const admitted = guard().admit(request.method, targetOf(request), request.headers);
    if (!admitted.ok) return errorResponse(admitted.error);
    const bytes = await readBody(request);
    if (!bytes.ok) return errorResponse(bytes.error);
    const { group, version, resource, subresource } = parseRequestInfo(request.method, admitted.value);
    const isProxy = subresource === "proxy";
    const kind = subresource === "" ? findResource(group, version, resource)?.kind : undefined;
    const type = request.headers.get("content-type") ?? "";
    const body =
      isProxy && !/\bjson\b/.test(type)
        ? ok({ value: bytes.value.length === 0 ? undefined : textOfBytes(bytes.value), duplicates: [] })
        : parseBody(bytes.value, type, kind);
    if (!body.ok) return errorResponse(body.error);
    const { value, duplicates } = body.value;
    const time = new RequestTime(clock, () => backend.now(), request.method, admitted.value, request.headers);
    const headOnly = request.method === "HEAD";
    const spec: HttpRequestSpec = {
      method: (headOnly ? "GET" : request.method) as HttpRequestSpec["method"],
      path: time.path,
      headers: isProxy ? proxyHeaders(request.headers) : headersFor(request.headers),
      ...(value === undefined ? {} : { body: time.toCluster(value) }),
      ...(duplicates.length === 0 ? {} : { duplicateFields: duplicates }),
    };
    const response = await forwardRequest(backend, spec, request.signal, time);
    if (isProxy) response.headers.set("content-security-policy", SANDBOX);
    return headOnly ? withoutBody(response) : response;
  };
}

/** Turns a GET response into a HEAD response, cancelling any stream. */
async function withoutBody({ status, headers, body }: Response): Promise<Response> {
  await body?.cancel();
  return new Response(null, { status, headers });
}

/** Serves requests under `/openapi` (kube-openapi `pkg/handler3`, `pkg/handler`). */
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import type { ResourceDefinition } from "../../api/resource";
import { notAcceptable } from "../../api/requests/status";
import { unlessKnown } from "../discovery/discovery";
import { refusal, reply } from "../http/reply";
import { openApiDocuments } from "./documents";

const V2_PROTOBUF = "application/com.github.proto-openapi.spec.v2.v1.0+protobuf";
/**
 * An OpenAPI v2 document with only its version: field 1 is "2.0". Clients that request v2 fall back on their
 * built-in types.
 */
const EMPTY_V2 = Uint8Array.of(0x0a, 0x03, 0x32, 0x2e, 0x30);
const YEAR = 31_536_000;

/**
 * Serves the OpenAPI document at the request path, if any.
 * @param version the server version
 */
export function openApiResponse(
  resources: readonly ResourceDefinition[],
  request: ApiRequest,
  version: string,
): ApiResponse | undefined {
  const { path, query, headers } = request;
  const accept = headers["accept"] ?? "*/*";
  if (path === "/openapi/v2") return v2Response(accept, version);
  if (path !== "/openapi/v3" && !path.startsWith("/openapi/v3/")) return undefined;
  if (!accepts(accept, "application/json")) return refusal(notAcceptable(["application/json"]));
  const { index, hashes, document } = openApiDocuments(resources, version);
  if (path === "/openapi/v3") return reply(200, index);
  const name = path.slice("/openapi/v3/".length);
  const hash = hashes.get(name);
  if (hash === undefined) return undefined;
  const requestedHash = query["hash"] ?? "";
  if (requestedHash !== "" && requestedHash !== hash) {
    // A relative redirect works behind any proxy prefix.
    return reply(301, "", { location: `?hash=${hash}` });
  }
  const fresh = requestedHash === "" ? "no-cache, private" : `public, immutable, max-age=${YEAR}`;
  const response = reply(200, document(name), {
    "content-type": "application/json",
    etag: `"${hash}"`,
    vary: "Accept",
    "cache-control": fresh,
  });
  return unlessKnown(response, headers);
}

function v2Response(accept: string, version: string): ApiResponse {
  const protobuf = /proto-openapi\.spec\.v2[.@]v1\.0\+protobuf/.test(accept);
  if (protobuf) return reply(200, EMPTY_V2, { "content-type": V2_PROTOBUF });
  if (!accepts(accept, "application/json")) return refusal(notAcceptable(["application/json", V2_PROTOBUF]));
  const info = { title: "Kubernetes", version };
  return reply(200, { swagger: "2.0", info, paths: {}, definitions: {} });
}

/** Whether an Accept header allows a media type. */
function accepts(accept: string, type: string): boolean {
  const [main = ""] = type.split("/");
  return accept.split(",").some((range) => {
    const [wanted = ""] = range.split(";");
    return ["*/*", `${main}/*`, type].includes(wanted.trim());
  });
}

/** Serves the discovery and OpenAPI documents. */
import { encodeBytes } from "../../../shared/encoding/base64";
import { newKey } from "../../../shared/pki/keys";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import { versionOf } from "../../../shared/kubernetes/version";
import { describedResources, withRemotes } from "../aggregation/discovery";
import { discoveryResponse } from "../discovery/discovery";
import { openApiResponse } from "../openapi/openapi";
import type { Server } from "../server";
import { metricsResponse } from "./metrics";
import { reply } from "./reply";

const JWKS = "/openid/v1/jwks";

/** Serves ServiceAccount issuer discovery for relying parties (`pkg/serviceaccount`). */
function issuerResponse(path: string): ApiResponse {
  const issuer = "https://kubernetes.default.svc.cluster.local";
  if (path !== JWKS)
    return reply(200, {
      issuer,
      jwks_uri: `${issuer}${JWKS}`,
      response_types_supported: ["id_token"],
      subject_types_supported: ["public"],
      id_token_signing_alg_values_supported: ["RS256"],
    });
  const n = encodeBytes(newKey("rsa:2048", "sa").publicKey.slice(-260, -4))
    .replaceAll("+", "-")
    .replaceAll("/", "_");
  const key = {
    use: "sig",
    kty: "RSA",
    kid: n.slice(0, 43),
    alg: "RS256",
    n: n.replace(/=+$/, ""),
    e: "AQAB",
  };
  return reply(200, { keys: [key] });
}

/** Returns undefined if there is no document at the path. */
export function documentAt(server: Server, request: ApiRequest): ApiResponse | undefined {
  if (request.path === "/metrics") return metricsResponse(server);
  if (request.path === "/.well-known/openid-configuration" || request.path === JWKS)
    return issuerResponse(request.path);
  const resources = server.served.all();
  const version = versionOf(server.process);
  const response = withRemotes(server, request, (r) => discoveryResponse(resources, r, version));
  if (response === undefined) return openApiResponse(describedResources(server), request, version);
  if (server.unsimulated === undefined || request.path !== "/apis") return response;
  return {
    ...response,
    headers: { ...response.headers, warning: `299 - ${JSON.stringify(server.unsimulated)}` },
  };
}

/** What a server says of itself: which kinds there are, and their schemas. */
import { encodeBytes } from "../../api/notation/base64";
import { newKey } from "../../api/pki/keys";
import type { ApiRequest, ApiResponse } from "../../api/requests/http";
import type { ResourceDefinition } from "../../api/resource";
import { versionOf } from "../../api/version";
import { discoveryAnswer, unlessKnown } from "../discovery/discovery";
import { openApiAnswer } from "../openapi/openapi";
import type { Server } from "../server";
import { metricsAnswer } from "./metrics";
import { reply } from "./reply";
import { apiGroup, GROUPS, isAvailable, serviceOf, type AggregatedGroup } from "./aggregator";

const JWKS = "/openid/v1/jwks";

/** Who signs the tokens of ServiceAccounts, for those who are to believe them (`pkg/serviceaccount`). */
function issuerAnswer(path: string): ApiResponse {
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

/** undefined: no document lies at that path. */
export function documentAt(server: Server, request: ApiRequest): ApiResponse | undefined {
  if (request.path === "/metrics") return metricsAnswer(server);
  if (request.path === "/.well-known/openid-configuration" || request.path === JWKS)
    return issuerAnswer(request.path);
  const resources = server.served.all();
  const version = versionOf(server.process);
  return (
    discoveryWithAggregated(server, request, (r) => discoveryAnswer(resources, r, version)) ??
    openApiAnswer(describedResources(server), request, version)
  );
}

/**
 * The answer of discovery, with the groups that somebody else serves added to the list of all groups, in either form.
 * `ask` answers for what is served here.
 */
function discoveryWithAggregated(
  server: Server,
  request: ApiRequest,
  ask: (request: ApiRequest) => ApiResponse | undefined,
): ApiResponse | undefined {
  const present = GROUPS.filter((group) => serviceOf(server, group) !== undefined);
  if (request.path !== "/apis" || present.length === 0) return ask(request);
  const { "if-none-match": _known, ...headers } = request.headers;
  const answer = ask({ ...request, headers });
  if (answer === undefined) return undefined;
  const list = answer.body as { readonly groups?: unknown[]; readonly items?: unknown[] };
  const available = present.filter((group) => isAvailable(server, group));
  if (list.groups !== undefined) {
    // A group that cannot say what it serves would fail those who ask group by group.
    return { ...answer, body: { ...list, groups: [...list.groups, ...available.map(apiGroup)] } };
  }
  const etag = `${(answer.headers["etag"] ?? '""').slice(0, -1)}-${available.map((g) => g.group).join("-")}"`;
  const items = [...(list.items ?? []), ...present.map((group) => discoveryOf(server, group))];
  const whole = { status: 200, headers: { ...answer.headers, etag }, body: { ...list, items } };
  return unlessKnown(whole, request.headers);
}

function discoveryOf(server: Server, group: AggregatedGroup): unknown {
  const available = isAvailable(server, group);
  const { version, resources } = group;
  const freshness = available ? "Current" : "Stale";
  return {
    metadata: { name: group.group },
    versions: [{ version, resources: available ? resources.map(discoveryOfResource) : [], freshness }],
  };
}

/** In the form of `apidiscovery.k8s.io/v2`. */
function discoveryOfResource({ group, version, kind, resource, namespaced, verbs }: ResourceDefinition) {
  const responseKind = { group, version, kind };
  return {
    resource,
    responseKind,
    scope: namespaced ? "Namespaced" : "Cluster",
    singularResource: "",
    verbs,
  };
}

/** Lists of resources with those of aggregated groups, by lists without; documents are kept by such lists. */
const described = new WeakMap<readonly ResourceDefinition[], readonly ResourceDefinition[]>();

/** What OpenAPI documents are about: what is served here, and what somebody else serves who can be asked. */
function describedResources(server: Server): readonly ResourceDefinition[] {
  const own = server.served.all();
  if (!GROUPS.every((group) => group.resources.length === 0 || isAvailable(server, group))) return own;
  const known = described.get(own) ?? [...own, ...GROUPS.flatMap((group) => group.resources)];
  described.set(own, known);
  return known;
}

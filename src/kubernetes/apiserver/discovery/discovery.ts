/**
 * Serves discovery, either aggregated (two documents) or per group version. Documents are built from the resource
 * list and cached until it changes.
 */
import { digest } from "../../api/notation/digest";
import type { ApiRequest, ApiResponse } from "../../../shared/http/http";
import type { ResourceDefinition } from "../../api/resource";
import { versionInfo } from "../../../shared/kubernetes/version";
import { JSON_HEADERS, reply } from "../http/reply";
import { aggregatedDiscovery, aggregatedType, type AggregatedVersion } from "./aggregated";
import { legacyDocuments } from "./legacy";

interface Documents {
  readonly byPath: ReadonlyMap<string, unknown>;
  readonly aggregated: Map<string, ApiResponse>;
}

const known = new WeakMap<readonly ResourceDefinition[], Documents>();

/**
 * Serves the discovery document at the request path, if any.
 * @param version the server version
 */
export function discoveryResponse(
  resources: readonly ResourceDefinition[],
  request: ApiRequest,
  version: string,
): ApiResponse | undefined {
  const documents = documentsOf(resources);
  const { path, headers } = request;
  const plain = path.length > 1 && path.endsWith("/") ? path.slice(0, -1) : path;
  if (plain === "/version") return reply(200, versionDocument(version));
  if (plain === "/api" || plain === "/apis") {
    const version = aggregatedVersion(headers["accept"] ?? "");
    if (version !== undefined) {
      return unlessKnown(aggregatedResponse(documents, version, resources, plain === "/api"), headers);
    }
    return reply(200, documents.byPath.get(plain), { ...JSON_HEADERS, vary: "Accept" });
  }
  const document = documents.byPath.get(plain);
  return document === undefined ? undefined : reply(200, document);
}

function documentsOf(resources: readonly ResourceDefinition[]): Documents {
  const made = known.get(resources);
  if (made !== undefined) return made;
  const documents = { byPath: legacyDocuments(resources), aggregated: new Map<string, ApiResponse>() };
  known.set(resources, documents);
  return documents;
}

/** The body of `/version`, including the minimum compatibility version. */
function versionDocument(version: string): unknown {
  const { major, minor, ...build } = versionInfo(version);
  return {
    major,
    minor,
    emulationMajor: major,
    emulationMinor: minor,
    minCompatibilityMajor: major,
    minCompatibilityMinor: String(Number(minor) - 1),
    ...build,
  };
}

/** The client's preferred version of aggregated discovery, if it accepts any. */
export function aggregatedVersion(accept: string): AggregatedVersion | undefined {
  for (const range of accept.split(",")) {
    const [type = "", ...parameters] = range.split(";").map((part) => part.trim());
    if (type !== "application/json") continue;
    const value = (name: string): string | undefined =>
      parameters.find((p) => p.startsWith(`${name}=`))?.slice(name.length + 1);
    if (value("as") === undefined) return undefined;
    if (value("g") !== "apidiscovery.k8s.io" || value("as") !== "APIGroupDiscoveryList") continue;
    const version = value("v");
    if (version === "v2" || version === "v2beta1") return version;
  }
  return undefined;
}

function aggregatedResponse(
  { aggregated }: Documents,
  version: AggregatedVersion,
  resources: readonly ResourceDefinition[],
  core: boolean,
): ApiResponse {
  const key = `${version} ${core}`;
  const made = aggregated.get(key);
  if (made !== undefined) return made;
  const document = aggregatedDiscovery(version, resources, core);
  const etag = `"${digest(JSON.stringify(document))}"`;
  const response = reply(200, document, {
    "content-type": aggregatedType(version),
    vary: "Accept",
    etag,
    "cache-control": "public",
  });
  aggregated.set(key, response);
  return response;
}

/** Returns 304 if the client's ETag matches. */
export function unlessKnown(response: ApiResponse, headers: ApiRequest["headers"]): ApiResponse {
  const etag = response.headers["etag"];
  const has = (headers["if-none-match"] ?? "").split(",").some((tag) => tag.trim() === etag);
  if (etag === undefined || !has) return response;
  const { "content-type": _type, ...kept } = response.headers;
  return { status: 304, headers: kept, body: undefined };
}

/**
 * Derives a request's verb and resource from its method and path (apiserver `pkg/endpoints/request/requestinfo.go`).
 */
import { memoize } from "../../../shared/data/memoize";
import type { Verb } from "../resource";
import { isPathSegment } from "../validation/names";
import { parseFieldRequirements } from "./field-selector";
import { queryOf } from "../../../shared/http/http";
import { SelectorError } from "./selector";

/** The request attributes derived from the path alone. */
export interface ResourcePath {
  /** False for `/version`, `/healthz`, `/apis` and other paths that name no resource. */
  readonly isResource: boolean;
  /** The path without its query, decoded. */
  readonly path: string;
  /** The verb in legacy paths such as `/api/v1/watch/pods`; otherwise empty. */
  readonly statedVerb: string;
  readonly group: string;
  readonly version: string;
  /** `""` for cluster-scoped requests and for lists over all namespaces. */
  readonly namespace: string;
  readonly resource: string;
  /** `""` for collections. */
  readonly name: string;
  readonly subresource: string;
  /** A cache key shared by paths that differ only in the object name. */
  readonly collection: string;
}

export interface RequestInfo extends ResourcePath {
  /** The API verb; for paths that name no resource, the HTTP method in lower case. */
  readonly verb: Verb | string;
  /** Same as `name`, unless that came from a field selector. */
  readonly nameInPath: string;
  /** The decoded query. For repeated keys, the last value wins. */
  readonly query: Readonly<Record<string, string>>;
}

const NO_QUERY: Readonly<Record<string, string>> = Object.freeze({});

/** Reads a request's target, e.g. `("GET", "/api/v1/namespaces/default/pods?watch=1")`. */
export function parseRequestInfo(method: string, target: string): RequestInfo {
  const mark = target.indexOf("?");
  if (mark < 0) return requestInfoOf(method, target, NO_QUERY);
  return requestInfoOf(method, target.slice(0, mark), queryOf(target.slice(mark + 1)).query);
}

/** Like `parseRequestInfo`, for an already decoded query. */
export function requestInfoOf(
  method: string,
  target: string,
  query: Readonly<Record<string, string>>,
): RequestInfo {
  const of = parsePath(target);
  const { isResource, path, statedVerb, group, version, namespace, resource, subresource, collection } = of;
  const verb = isResource ? verbOf(method, of, query) : method.toLowerCase();
  // Take the name from the field selector, so that `resourceNames` rules also apply to list and watch.
  const selects = statedVerb === "" && (verb === "list" || verb === "watch");
  const selector = selects ? query["fieldSelector"] : undefined;
  const name = selector === undefined ? of.name : selectedName(selector);
  return {
    verb,
    isResource,
    path,
    statedVerb,
    group,
    version,
    namespace,
    resource,
    name,
    subresource,
    collection,
    nameInPath: of.name,
    query,
  };
}

/** The name that a field selector pins, or `""`. */
function selectedName(selector: string): string {
  try {
    const pin = parseFieldRequirements(selector).find(
      ({ field, equal }) => equal && field === "metadata.name",
    );
    return pin !== undefined && isPathSegment(pin.value, false).length === 0 ? pin.value : "";
  } catch (error) {
    if (error instanceof SelectorError) return "";
    throw error;
  }
}

function verbOf(
  method: string,
  { statedVerb, name }: ResourcePath,
  query: RequestInfo["query"],
): Verb | string {
  if (statedVerb !== "") return statedVerb;
  switch (method) {
    case "GET":
    case "HEAD":
      if (name !== "") return "get";
      return isTrue(query["watch"]) ? "watch" : "list";
    case "POST":
      return "create";
    case "PUT":
      return "update";
    case "PATCH":
      return "patch";
    case "DELETE":
      return name === "" ? "deletecollection" : "delete";
    default:
      return "";
  }
}

/** A query parameter is true if present and neither `false` nor `0`. */
export function isTrue(value: string | undefined): boolean {
  return value !== undefined && value !== "0" && value.toLowerCase() !== "false";
}

/** Memoized, because a few thousand paths cover nearly all requests. */
export const parsePath: (path: string) => ResourcePath = memoize(8192, parsePathUncached);

function other(path: string): ResourcePath {
  return {
    isResource: false,
    path,
    statedVerb: "",
    group: "",
    version: "",
    namespace: "",
    resource: "",
    name: "",
    subresource: "",
    collection: `path ${path}`,
  };
}

const STATED_VERBS = new Set(["proxy", "watch"]);
/** Subresources of a namespace itself; any other word there is a resource in the namespace. */
const NAMESPACE_SUBRESOURCES = new Set(["status", "finalize"]);

function parsePathUncached(target: string): ResourcePath {
  const path = unescape(target);
  const parts = segmentsOf(path);
  const core = parts[0] === "api";
  const prefixLength = core ? 2 : 3;
  if ((!core && parts[0] !== "apis") || parts.length <= prefixLength) return other(path);
  const statedVerb = STATED_VERBS.has(parts[prefixLength]!) ? parts[prefixLength]! : "";
  let rest = parts.slice(statedVerb === "" ? prefixLength : prefixLength + 1);
  let namespace = "";
  if (rest[0] === "namespaces" && rest.length >= 2) {
    namespace = rest[1]!;
    if (rest.length > 2 && !NAMESPACE_SUBRESOURCES.has(rest[2]!)) rest = rest.slice(2);
  }
  const [resource = "", name = "", last = ""] = rest;
  const group = core ? "" : parts[1]!;
  const version = parts[prefixLength - 1]!;
  // For the proxy verb, the remainder is a path on the target.
  const subresource = statedVerb === "proxy" ? "" : last;
  const collection = `resource ${group}/${version}/${namespace}/${resource}/${subresource}`;
  return {
    isResource: true,
    path,
    statedVerb,
    group,
    version,
    namespace,
    resource,
    name,
    subresource,
    collection,
  };
}

/** Splits a path, ignoring leading and trailing slashes. A double slash yields an empty segment. */
function segmentsOf(path: string): string[] {
  const parts = path.split("/");
  let [from, to] = [0, parts.length];
  while (from < to && parts[from] === "") from++;
  while (from < to && parts[to - 1] === "") to--;
  return parts.slice(from, to);
}

function unescape(text: string): string {
  if (!text.includes("%")) return text;
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** Converts a VirtualService rule to a route table entry. */
import type { Entry, Target } from "../envoy/table";
import { parseGoDuration, type Filter, type RouteMatch } from "../kit/api";
import type { HttpRule, Match, TextMatch } from "./kinds";

/** A set of Service endpoints and their traffic policy. */
export interface UpstreamCluster extends Target {
  /** `outbound|9080|v1|reviews.default.svc.cluster.local` */
  readonly name?: string;
  /** `DISABLE`, `ISTIO_MUTUAL`, or undefined for auto mTLS. */
  readonly tls?: string | undefined;
  /** Balance round-robin instead of randomly. */
  readonly inTurn?: boolean;
}

export interface Route extends Entry, Pick<HttpRule, "fault" | "retries"> {
  readonly targets: readonly UpstreamCluster[];
  /** Replaces the first `length` characters of the path, or the whole path if `length` is undefined. */
  readonly rewrite?: { readonly length: number | undefined; readonly to: string } | undefined;
}

const quoted = (text: string): string =>
  text.replaceAll(/[^\w/-]/g, (one) => (one < "\u0080" ? `\\${one}` : one));

function expressionOf({ exact, prefix = "", regex }: TextMatch): string {
  return regex ?? (exact === undefined ? `${quoted(prefix)}.*` : quoted(exact));
}

function matchOf({
  uri = {},
  ignoreUriCase,
  method,
  authority,
  headers,
  queryParams = {},
}: Match): RouteMatch {
  const type = "RegularExpression";
  const each = (all: Readonly<Record<string, TextMatch>>): NonNullable<RouteMatch["headers"]> =>
    Object.entries(all).map(([name, one]) => ({ type, name, value: expressionOf(one) }));
  return {
    path: {
      type,
      value: (ignoreUriCase === true && uri.regex === undefined ? "(?i)" : "") + expressionOf(uri),
    },
    headers: each({ ...headers, ...(authority && { host: authority }) }),
    queryParams: each(queryParams),
    ...(method?.exact !== undefined && { method: method.exact }),
  };
}

function filtersOf({ headers, redirect, rewrite }: HttpRule): readonly Filter[] {
  const pairs = (all: Readonly<Record<string, string>> = {}): { name: string; value: string }[] =>
    Object.entries(all).map(([name, value]) => ({ name, value }));
  const [asked, answered] = [headers?.request, headers?.response].map((one) => ({
    set: pairs(one?.set),
    add: pairs(one?.add),
    remove: one?.remove ?? [],
  }));
  const requestRedirect = redirect && {
    statusCode: redirect.redirectCode ?? 301,
    ...(redirect.scheme !== undefined && { scheme: redirect.scheme }),
    ...(redirect.authority !== undefined && { hostname: redirect.authority }),
    ...(redirect.uri !== undefined && {
      path: { type: "ReplaceFullPath", replaceFullPath: redirect.uri } as const,
    }),
  };
  return [
    {
      type: "",
      requestHeaderModifier: asked ?? {},
      responseHeaderModifier: answered ?? {},
      ...(rewrite?.authority !== undefined && { urlRewrite: { hostname: rewrite.authority } }),
      ...(requestRedirect && { requestRedirect }),
    },
  ];
}

export function routeOf(
  host: string,
  rule: HttpRule,
  match: Match,
  targets: readonly UpstreamCluster[],
): Route {
  const { name = "-", timeout = "", fault = {}, retries = {}, rewrite } = rule;
  const length = match.uri === undefined ? 1 : match.uri.prefix?.length;
  return {
    host,
    name,
    since: "",
    match: matchOf(match),
    filters: filtersOf(rule),
    targets,
    timeout: parseGoDuration(timeout),
    fault,
    retries,
    rewrite: rewrite?.uri === undefined ? undefined : { length, to: rewrite.uri },
  };
}

/** A route that sends all requests to one cluster. */
export const plainRoute = (target: UpstreamCluster, name: string): Route => ({
  host: "*",
  name,
  since: "",
  match: {},
  filters: [],
  targets: [target],
});

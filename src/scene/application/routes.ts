/** Reads the rules of an Ingress or a Gateway API route. A user's CRD may hold anything, so no field is assumed. */
import { at, textIn, textsIn } from "../../shared/data/record";
import type { ApiObject } from "../../kubernetes/api/types";
import { isGatewayApi, listAt } from "../objects/references";
import type { RouteRule } from "./types";

/** A rule with the start of its path, by which a request is attributed to it. */
export interface PathRule extends RouteRule {
  readonly prefix: string;
}

export const isRoute = (subject: string, { kind }: ApiObject): boolean =>
  subject.startsWith("ingresses/") ||
  (isGatewayApi(subject) && (kind === "HTTPRoute" || kind === "GRPCRoute"));

/** A path may be a regular expression. */
const prefixOf = (path: string): string => /^[\w/.~-]*/.exec(path)?.[0] || "/";

function ingressRules(ingress: ApiObject): PathRule[] {
  const ruleOf = (host: string, match: string, backend: unknown): PathRule => {
    const name = textIn(at(backend, "service"), "name");
    const to = name ? `Service/${ingress.metadata.namespace}/${name}` : undefined;
    const port = JSON.stringify(at(backend, "service.port.number") ?? 0);
    const named = textIn(at(backend, "service.port"), "name");
    return { host, match, prefix: match && prefixOf(match), to, port: named || port };
  };
  const fallback = at(ingress, "spec.defaultBackend");
  return [
    ...listAt(ingress, "spec.rules").flatMap((rule) =>
      listAt(rule, "http.paths").map((path) =>
        ruleOf(textIn(rule, "host"), textIn(path, "path") || "/", path["backend"]),
      ),
    ),
    ...(fallback ? [ruleOf("", "", fallback)] : []),
  ];
}

function matchOf(match: unknown): Pick<PathRule, "match" | "prefix"> {
  const method = at(match, "method");
  const grpcPath = `/${[textIn(method, "service"), textIn(method, "method")].filter(Boolean).join("/")}`;
  const path = textIn(at(match, "path"), "value") || grpcPath;
  const pairs = (list: string, sign: string): string[] =>
    listAt(match, list).map((one) => textIn(one, "name") + sign + textIn(one, "value"));
  const parts = [textIn(match, "method"), path, ...pairs("headers", ": "), ...pairs("queryParams", "=")];
  return { match: parts.filter(Boolean).join(" "), prefix: prefixOf(path) };
}

function gatewayRules(route: ApiObject): PathRule[] {
  const [host = ""] = textsIn(at(route, "spec.hostnames"));
  const weightOf = (backend: Record<string, unknown>): number => Number(backend["weight"] ?? 1);
  return listAt(route, "spec.rules").flatMap((rule, group) => {
    const [matches, backends] = [listAt(rule, "matches"), listAt(rule, "backendRefs")];
    const total = backends.reduce((sum, backend) => sum + weightOf(backend), 0);
    const targets = backends.map((backend) => ({
      to:
        (textIn(backend, "kind") || "Service") === "Service"
          ? `Service/${textIn(backend, "namespace") || route.metadata.namespace}/${textIn(backend, "name")}`
          : undefined,
      port: JSON.stringify(backend["port"] ?? 0),
      percent: backends.length > 1 ? Math.round((100 * weightOf(backend)) / (total || 1)) : undefined,
      split: backends.length > 1 ? { weight: weightOf(backend), group } : undefined,
    }));
    return (matches.length > 0 ? matches : [{}]).flatMap((match) =>
      (targets.length > 0 ? targets : [{}]).map((target) => ({ host, ...matchOf(match), ...target })),
    );
  });
}

export const rulesOf = (route: ApiObject): readonly PathRule[] =>
  route.kind === "Ingress" ? ingressRules(route) : gatewayRules(route);

/** How well a rule fits a request: -1 if it does not. A host counts before the length of the path. */
export function fitOf({ host, prefix }: PathRule, request: unknown): number {
  const name = textIn(at(request, "headers"), "host").replace(/:\d+$/, "");
  const fitsHost = host === "" || (host.startsWith("*") ? name.endsWith(host.slice(1)) : name === host);
  return fitsHost && textIn(request, "path").startsWith(prefix) ? host.length * 1000 + prefix.length : -1;
}

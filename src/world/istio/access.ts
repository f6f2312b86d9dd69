/** Evaluates PeerAuthentications and AuthorizationPolicies. */
import { addressBits, isWithin, parseCidr, type ApiRequest } from "../kit/api";
import { own } from "../kit/shared";
import type { Config, Spec } from "./kinds";

/** Policies in this namespace apply mesh-wide. */
export const ROOT = "istio-system";

/** The pod attributes that policies and routes select on. */
export interface Workload {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
}

export const selects = (wanted: Workload["labels"] | undefined, { labels }: Workload): boolean =>
  Object.entries(wanted ?? {}).every(([name, value]) => labels[name] === value);

/**
 * A port's mode (`STRICT`, `PERMISSIVE` or `DISABLE`), from the narrowest policy that sets one. `all` is oldest
 * first.
 */
export function modeOf(all: readonly Config<"PeerAuthentication">[], pod: Workload, port: number): string {
  const find = (namespace: string, isNarrow: boolean): Spec<"PeerAuthentication"> | undefined =>
    all.find((one) => {
      const labels = one.spec.selector?.matchLabels ?? {};
      return (
        one.namespace === namespace && Object.keys(labels).length > 0 === isNarrow && selects(labels, pod)
      );
    })?.spec;
  const narrow = find(pod.namespace, true);
  const said = [
    narrow?.portLevelMtls?.[port],
    narrow?.mtls,
    find(pod.namespace, false)?.mtls,
    find(ROOT, false)?.mtls,
  ];
  return said.map((one) => one?.mode ?? "UNSET").find((mode) => mode !== "UNSET") ?? "PERMISSIVE";
}

export type Policy = Config<"AuthorizationPolicy">;

export const policiesOf = (all: readonly Policy[], pod: Workload): readonly Policy[] =>
  all.filter(
    ({ namespace, spec }) =>
      [ROOT, pod.namespace].includes(namespace) && selects(spec.selector?.matchLabels, pod),
  );

/** The source and request attributes to authorize. */
export interface Attempt {
  /** For example, `cluster.local/ns/shop/sa/web`. Empty if unauthenticated. */
  readonly principal: string;
  readonly ip: string;
  readonly port: number;
  /** Undefined for non-HTTP traffic. */
  readonly request: Pick<ApiRequest, "method" | "path" | "headers"> | undefined;
}

/** Normalizes a path for routes and policies by resolving unnecessary escapes, `.` and `..`. */
export function normalPath(path: string): string {
  const plain = path.replace(/%[\da-f]{2}/gi, (escape) => {
    const one = String.fromCharCode(Number.parseInt(escape.slice(1), 16));
    return /[\w.~-]/.test(one) ? one : escape;
  });
  const kept: string[] = [];
  for (const part of plain.replace(/\/\.\.?$/, "$&/").split("/"))
    if (part !== "." && part !== "..") kept.push(part);
    else if (part === ".." && kept.length > 1) kept.pop();
  return kept.join("/");
}

function isLike(pattern: string, text: string): boolean {
  if (pattern === "*") return text !== "";
  if (pattern.startsWith("*")) return text.endsWith(pattern.slice(1));
  return pattern.endsWith("*") ? text.startsWith(pattern.slice(0, -1)) : text === pattern;
}

function isAt(block: string, ip: string): boolean {
  const range = parseCidr(block);
  return range === undefined ? block === ip : isWithin(addressBits(ip) ?? "", range);
}

type Texts = readonly string[] | undefined;
type Rule = NonNullable<Policy["spec"]["rules"]>[number];

/** On non-HTTP traffic, HTTP fields never match in ALLOW rules and always match in DENY rules. */
function fits({ from = [], to = [], when = [] }: Rule, attempt: Attempt, policy: Policy): boolean {
  const { principal, ip, request } = attempt;
  const [, , namespace = "", , account = ""] = principal.split("/");
  const port = String(attempt.port);
  const is = (text: string | undefined, yes: Texts = [], no: Texts = [], like = isLike): boolean => {
    if (text === undefined) return yes.length + no.length === 0 || policy.spec.action === "DENY";
    return (yes.length === 0 || yes.some((one) => like(one, text))) && !no.some((one) => like(one, text));
  };
  const header = (name: string): string | undefined =>
    request && (own(request.headers, name.toLowerCase()) ?? "");
  const isAccount = (one: string, text: string): boolean =>
    [one, `${policy.namespace}/${one}`].includes(text);
  const isHost = (one: string, text: string): boolean => isLike(one.toLowerCase(), text.toLowerCase());
  const facts = {
    "source.ip": ip,
    "source.namespace": namespace,
    "source.principal": principal,
    "destination.port": port,
  };
  const isFrom = ({ source = {} }: (typeof from)[number]): boolean =>
    is(principal, source.principals, source.notPrincipals) &&
    is(namespace, source.namespaces, source.notNamespaces) &&
    is(`${namespace}/${account}`, source.serviceAccounts, source.notServiceAccounts, isAccount) &&
    is(ip, source.ipBlocks, source.notIpBlocks, isAt);
  const isTo = ({ operation = {} }: (typeof to)[number]): boolean =>
    is(port, operation.ports, operation.notPorts) &&
    is(header("host"), operation.hosts, operation.notHosts, isHost) &&
    is(request?.method, operation.methods, operation.notMethods) &&
    is(request?.path, operation.paths, operation.notPaths);
  const holds = ({ key = "", values, notValues }: (typeof when)[number]): boolean =>
    is(
      own(facts, key) ?? header(key.replaceAll(/^.*\[|\]$/g, "")),
      values,
      notValues,
      key === "source.ip" ? isAt : isLike,
    );
  return (from.length === 0 || from.some(isFrom)) && (to.length === 0 || to.some(isTo)) && when.every(holds);
}

/** Returns the log name of the denying rule, `none` if no ALLOW rule matches, or undefined if access is allowed. */
export function denial(policies: readonly Policy[], attempt: Attempt): string | undefined {
  const ruleOf = (policy: Policy): number =>
    (policy.spec.rules ?? []).findIndex((rule) => fits(rule, attempt, policy));
  const against = policies.find((one) => one.spec.action === "DENY" && ruleOf(one) >= 0);
  if (against !== undefined)
    return `ns[${against.namespace}]-policy[${against.name}]-rule[${ruleOf(against)}]`;
  const allowing = policies.filter(({ spec }) => (spec.action ?? "ALLOW") === "ALLOW");
  return allowing.length === 0 || allowing.some((one) => ruleOf(one) >= 0) ? undefined : "none";
}

/** Routes a request to a server, location, backend and rewritten path. */
import type { ProgramRequest } from "../kit/runtime";
import { compileExpression, ExpressionError, type Expression } from "../kit/shared";
import type { Rules } from "./annotations";
import { ANY_HOST, type Backend, type Canary, type Location, type Server } from "./servers";

export type RoutingDecision =
  | { readonly kind: "redirect"; readonly status: number; readonly to: string }
  /** No rule matches. */
  | { readonly kind: "nobody" }
  | {
      readonly kind: "pass";
      readonly location: Location;
      readonly backend: Backend;
      /** The location's primary backend, if a canary was selected. */
      readonly instead: Backend | undefined;
      /** Path and query. */
      readonly path: string;
    };

type Request = Pick<ProgramRequest, "path" | "text" | "headers">;

export interface RandomDraw {
  /** Returns a number in [0, limit). */
  below(limit: number): number;
}

/** Finds the server for a hostname. A wildcard matches one label. */
export function serverFor(servers: readonly Server[], host: string): Server | undefined {
  const name = hostOf(host);
  const wildcard = name.includes(".") ? `*${name.slice(name.indexOf("."))}` : name;
  return [name, wildcard, ANY_HOST].reduce<Server | undefined>(
    (found, wanted) => found ?? servers.find((server) => server.host === wanted),
    undefined,
  );
}

/** Normalizes a Host header: `Shop.example:8080` becomes `shop.example`. */
export const hostOf = (header: string): string => header.replace(/:\d+$/, "").toLowerCase();

/** Matches like nginx: an exact path, else the longest prefix or the first matching regular expression. */
export function locationFor({ locations }: Server, path: string): Location | undefined {
  return (
    locations.find((l) => l.kind === "exact" && l.path === path) ??
    locations.find((l) => l.kind !== "exact" && fits(l, path))
  );
}

const fits = ({ kind, path: wanted }: Location, path: string): boolean =>
  kind === "regex" ? expressionOf(wanted)?.test(path) === true : path.startsWith(wanted);

/** Cache of compiled expressions. An invalid expression matches nothing. */
const expressions = new Map<string, Expression | undefined>();
const MAX_EXPRESSIONS = 1000;

function expressionOf(path: string): Expression | undefined {
  if (expressions.has(path)) return expressions.get(path);
  if (expressions.size >= MAX_EXPRESSIONS) expressions.clear();
  let read: Expression | undefined;
  try {
    read = compileExpression(`^${path}`, true);
  } catch (e) {
    if (!(e instanceof ExpressionError)) throw e;
  }
  expressions.set(path, read);
  return read;
}

export function choose(
  servers: readonly Server[],
  asked: Request,
  scheme: "http" | "https",
  draw: RandomDraw,
): RoutingDecision {
  const host = asked.headers["host"] ?? "";
  const server = serverFor(servers, host);
  const location = server && locationFor(server, asked.path);
  if (server === undefined || location?.backend === undefined) return { kind: "nobody" };
  const { rules, backend } = location;
  const secure = rules.toHttps === "always" || (rules.toHttps === "tls" && server.tls !== undefined);
  if (scheme === "http" && secure && asked.headers["x-forwarded-proto"] !== "https")
    return { kind: "redirect", status: 308, to: `https://${hostOf(host)}${asked.text}` };
  if (rules.redirect !== undefined) return { kind: "redirect", ...rules.redirect };
  if (rules.appRoot !== undefined && asked.path === "/")
    return { kind: "redirect", status: 302, to: `${scheme}://${host}${rules.appRoot}` };
  const canary = location.canaries[0];
  const taken = canary !== undefined && isTaken(canary, asked.headers, draw);
  return {
    kind: "pass",
    location,
    backend: taken ? canary.backend : backend,
    instead: taken ? backend : undefined,
    path: rewritten(location.path, rules, asked),
  };
}

/** Canary precedence: header, then cookie, then weight. */
function isTaken({ rules }: Canary, headers: Request["headers"], draw: RandomDraw): boolean {
  const { header, headerValue, cookie, weight, weightTotal } = rules;
  const given = header === undefined ? undefined : headers[header];
  if (headerValue === undefined) {
    if (given === "always") return true;
    if (given === "never") return false;
  } else if (given === headerValue) return true;
  const cookies = cookie === undefined ? [] : (headers["cookie"] ?? "").split(/;\s*/);
  if (cookies.includes(`${cookie}=always`)) return true;
  if (cookies.includes(`${cookie}=never`)) return false;
  return weight > 0 && draw.below(weightTotal) < weight;
}

/** Replaces the whole path with `rewrite-target`, keeping the query. */
function rewritten(pattern: string, { rewrite }: Rules, { path, text }: Request): string {
  const query = text.slice(path.length);
  const expression = rewrite === undefined || rewrite === pattern ? undefined : expressionOf(pattern);
  if (rewrite === undefined || expression === undefined) return text;
  const [found] = expression.all(path);
  if (found === undefined) return text;
  const target = rewrite.replaceAll(/\$(\d)/g, (_, group: string) => {
    const [start, end] = found[Number(group)] ?? [-1, -1];
    return start < 0 ? "" : path.slice(start, end);
  });
  return (target.startsWith("/") ? target : `/${target}`) + query;
}

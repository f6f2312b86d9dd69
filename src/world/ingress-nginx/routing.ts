/** Routes a request to a server, location, backend and rewritten path. */
import type { ProgramRequest } from "../kit/runtime";
import { compileExpression, ExpressionError, type Expression } from "../kit/shared";
import type { Rules } from "./annotations";
import { ANY_HOST, type Backend, type Canary, type Location, type Server } from "./servers";

export type RoutingDecision =
  | { readonly kind: "redirect"; readonly status: number; readonly to: string }
  /** Nobody has a rule for it. */
  | { readonly kind: "nobody" }
  | {
      readonly kind: "pass";
      readonly location: Location;
      readonly backend: Backend;
      /** A canary has it, in whose stead the place's own backend would. */
      readonly instead: Backend | undefined;
      /** Path and query. */
      readonly path: string;
    };

type Request = Pick<ProgramRequest, "path" | "text" | "headers">;

export interface RandomDraw {
  /** A number from 0 to below `limit`. */
  below(limit: number): number;
}

/** The server for a host name; a wildcard stands for one label. */
export function serverFor(servers: readonly Server[], host: string): Server | undefined {
  const name = hostOf(host);
  const wildcard = name.includes(".") ? `*${name.slice(name.indexOf("."))}` : name;
  return [name, wildcard, ANY_HOST].reduce<Server | undefined>(
    (found, wanted) => found ?? servers.find((server) => server.host === wanted),
    undefined,
  );
}

/** `Shop.example:8080` is `shop.example`. */
export const hostOf = (header: string): string => header.replace(/:\d+$/, "").toLowerCase();

/** As nginx looks: the very path, else the longest beginning, or the first regular expression that fits. */
export function locationFor({ locations }: Server, path: string): Location | undefined {
  return (
    locations.find((l) => l.kind === "exact" && l.path === path) ??
    locations.find((l) => l.kind !== "exact" && fits(l, path))
  );
}

const fits = ({ kind, path: wanted }: Location, path: string): boolean =>
  kind === "regex" ? expressionOf(wanted)?.test(path) === true : path.startsWith(wanted);

/** Expressions are read once; one that makes no sense fits nothing. */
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

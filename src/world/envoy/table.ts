/** A proxy's route table, and request matching against it. */
import type { RandomDraw } from "../ingress-nginx/routing";
import type { Filter, RouteMatch } from "../kit/api";
import type { ProgramRequest } from "../kit/runtime";
import { compareCodePoints, compileExpression, ExpressionError, own } from "../kit/shared";
import { bestHost } from "./hosts";

/** A weighted backend. */
export interface Target {
  readonly weight: number;
  /** The Service as `namespace/name` and its port, for traces. */
  readonly backend?: { readonly service: string; readonly servicePort: number | undefined };
  /** Endpoints as `ip:port`, or undefined if the backend reference is invalid. */
  readonly addresses: readonly string[] | undefined;
}

/** One match of a route rule. */
export interface Entry {
  readonly host: string;
  readonly match: RouteMatch;
  readonly filters: readonly Filter[];
  readonly targets: readonly Target[];
  /** The request timeout in microseconds, or 0 for none. */
  readonly timeout?: number | undefined;
  /** The name used in logs, such as `httproute/default/shop/rule/0`. */
  readonly name: string;
  /** The route's creation timestamp. The older route wins a tie. */
  readonly since: string;
}

/** One port of a Gateway. */
export interface PortTable {
  /** The port declared in the Gateway. */
  readonly port: number;
  readonly entries: readonly Entry[];
  /** PEM certificates by host, or undefined if the port does not use TLS. */
  readonly certificates: readonly { readonly host: string; readonly text: string }[] | undefined;
}

/** Sorts entries by match precedence. */
export const inOrder = (entries: readonly Entry[]): readonly Entry[] => [...entries].sort(byPrecedence);

const KINDS = { Exact: 2, RegularExpression: 1, PathPrefix: 0 } as const;

function byPrecedence(a: Entry, b: Entry): number {
  const rank = ({ match }: Entry): readonly number[] => {
    const { type = "PathPrefix", value = "/" } = match.path ?? {};
    return [
      type === "Exact" ? 1 : 0,
      value.length,
      KINDS[type],
      match.method === undefined ? 0 : 1,
      match.headers?.length ?? 0,
      match.queryParams?.length ?? 0,
    ];
  };
  const [left, right] = [rank(a), rank(b)];
  for (const [i, value] of left.entries()) if (value !== right[i]) return (right[i] as number) - value;
  return compareCodePoints(a.since, b.since) || compareCodePoints(a.name, b.name);
}

type Request = Pick<ProgramRequest, "path" | "query" | "headers" | "method">;

/** Returns the first entry that matches a request, if any. */
export function entryFor<E extends Entry>(
  { entries }: { readonly entries: readonly E[] },
  request: Request,
): E | undefined {
  const name = (request.headers["host"] ?? "").replace(/:\d+$/, "").toLowerCase();
  const host = bestHost(new Set(entries.map((entry) => entry.host)), name);
  return entries.find((entry) => entry.host === host && meets(entry.match, request));
}

function meets({ path, headers = [], queryParams = [], method }: RouteMatch, request: Request): boolean {
  const has =
    (values: Readonly<Record<string, string>>, fold: boolean) => (wanted: (typeof headers)[number]) => {
      const value = own(values, fold ? wanted.name.toLowerCase() : wanted.name);
      if (value === undefined) return false;
      return wanted.type === "RegularExpression" ? matches(wanted.value, value) : value === wanted.value;
    };
  return (
    (method === undefined || method === request.method) &&
    meetsPath(path, request.path) &&
    headers.every(has(request.headers, true)) &&
    queryParams.every(has(request.query, false))
  );
}

function meetsPath(
  { type = "PathPrefix", value = "/" }: NonNullable<RouteMatch["path"]> = {},
  path: string,
): boolean {
  if (type === "Exact") return path === value;
  if (type === "RegularExpression") return matches(value, path);
  const folder = value.replace(/\/$/, "");
  return path === folder || path.startsWith(`${folder}/`);
}

function matches(expression: string, text: string): boolean {
  try {
    return compileExpression(`^(?:${expression})$`).test(text);
  } catch (e) {
    if (!(e instanceof ExpressionError)) throw e;
    return false;
  }
}

/** Picks a target by weight. */
export function targetOf<T extends Target>(
  { targets }: { readonly targets: readonly T[] },
  luck: RandomDraw,
): T | undefined {
  const total = targets.reduce((sum, { weight }) => sum + weight, 0);
  if (total === 0) return undefined;
  let left = luck.below(total);
  return targets.find(({ weight }) => (left -= weight) < 0);
}

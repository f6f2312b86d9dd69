/** Lists the rules of an Ingress or route, and finds the one that a request matched. */
import { addressMessages } from "../../../../i18n/addresses";
import type { IngressHop } from "../../../../../shared/contracts/request-trace";
import { baseName } from "../../../../../shared/text/path";
import type { HttpRule } from "../../../../worker/protocol/protocol";

export interface RouterRow {
  readonly site: string;
  readonly backend: string;
  readonly isWinner: boolean;
  /** It matches the request too, but the winner's path is longer. */
  readonly isShorter: boolean;
}

/** More rows would leave a slide's text too small, so they are counted. */
const MAX_ROWS = 6;

/** Above 0 if the controller can have reported this rule. Rules with one path may differ in their backend. */
function likeness({ host, path, backends }: HttpRule, { ruleHost, rulePath, service }: IngressHop): number {
  const hasBackend = !service || backends.some((one) => one.startsWith(`${baseName(service)}:`));
  // A controller reports the default backend as a rule for `/`.
  if (path === "") return Number(rulePath === "/" && hasBackend);
  return path !== rulePath || !hasBackend ? 0 : host === ruleHost ? 3 : host === "" ? 2 : 0;
}

/** A prefix matches whole path elements, so `/api` does not match `/apis`. */
const isShorterMatch = ({ host, path, isPrefix }: HttpRule, winner: HttpRule, requested: string): boolean =>
  isPrefix === true &&
  host === winner.host &&
  path.length < winner.path.length &&
  `${requested}/`.startsWith(path.endsWith("/") ? path : `${path}/`);

export function routerRows(
  stored: readonly HttpRule[],
  hop: IngressHop | undefined,
): { readonly rows: readonly RouterRow[]; readonly omitted: number } {
  const chosen = hop?.service ? [[baseName(hop.service), hop.servicePort].filter(Boolean).join(":")] : [];
  const matched = hop?.object ? hop : undefined;
  // The controller may use a rule from elsewhere, such as from a canary or one of its own kinds.
  const reported = matched && {
    host: matched.ruleHost ?? "",
    path: matched.rulePath ?? "/",
    backends: chosen,
  };
  const best = matched && stored.toSorted((a, b) => likeness(b, matched) - likeness(a, matched))[0];
  const winner = best && likeness(best, matched) > 0 ? best : reported;
  const all = winner && !stored.includes(winner) ? [...stored, winner] : stored;
  const rank = (rule: HttpRule): number => Number(rule === winner) + Number(rule.host === winner?.host);
  const kept = new Set(
    all.toSorted((a, b) => rank(b) - rank(a)).slice(0, all.length > MAX_ROWS ? MAX_ROWS - 1 : undefined),
  );
  const rows = all
    .filter((rule) => kept.has(rule))
    .map((rule) => ({
      site: rule.path === "" ? addressMessages().ingress.fallback : (rule.host || "*") + rule.path,
      backend: (rule === winner && chosen.length > 0 ? chosen : rule.backends).join(", "),
      isWinner: rule === winner,
      isShorter: winner !== undefined && isShorterMatch(rule, winner, hop?.requestPath ?? ""),
    }));
  return { rows, omitted: all.length - rows.length };
}

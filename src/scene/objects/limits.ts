/** Builds the cards of a namespace's LimitRanges and ResourceQuotas. */
import type { HiddenKind } from "../../shared/contracts/views";
import type { ApiObject, LimitRange, ResourceQuota } from "../../kubernetes/api/types";
import { compareQuantities } from "../../kubernetes/api/notation/quantity";
import type { NamespaceGraph } from "./graph";
import { isHidden } from "./hide";
import type { Part } from "./parts";
import { isKind } from "./stored";
import type { Card, TableRow } from "./types";

const MAX_LIMITS = 12;

const LIMIT_FIELDS = ["default", "defaultRequest", "min", "max", "maxLimitRequestRatio"] as const;

const rangeRows = ({ spec }: LimitRange): TableRow[] =>
  (spec?.limits ?? []).flatMap((limit) =>
    LIMIT_FIELDS.flatMap((field) => {
      const items = Object.entries(limit[field] ?? {}).map(([name, amount]) => `${name} ${amount}`);
      return items.length === 0 ? [] : { heads: [`${limit.type} ${field}`], items };
    }),
  );

/** Admission enforces the status, which the quota controller copies from the spec. */
function quotaRows({ spec, status }: ResourceQuota): TableRow[] {
  const expressions = spec?.scopeSelector?.matchExpressions ?? [];
  const scopes = [...(spec?.scopes ?? []), ...expressions.map(({ scopeName }) => scopeName)];
  return [
    ...(scopes.length > 0 ? [{ heads: ["scopes"], items: scopes }] : []),
    ...Object.entries(status?.hard ?? spec?.hard ?? {}).map(([name, hard]) => ({
      heads: [name],
      items: [`${status?.used?.[name] ?? "?"}/${hard}`],
    })),
  ];
}

/** A limit of zero forbids a resource, so it is not used up. */
function exhaustedOf(object: ApiObject): Pick<Card, "exhausted"> {
  const { hard = {}, used = {} } = (isKind(object, "ResourceQuota") ? object.status : undefined) ?? {};
  const exhausted = Object.entries(hard).flatMap(([name, limit]) =>
    compareQuantities(limit, "0") > 0 && compareQuantities(used[name] ?? "0", limit) >= 0 ? name : [],
  );
  return exhausted.length > 0 ? { exhausted } : {};
}

function rowsOf(object: ApiObject): TableRow[] | undefined {
  if (isKind(object, "LimitRange")) return rangeRows(object);
  return isKind(object, "ResourceQuota") ? quotaRows(object) : undefined;
}

export function limitsOf({ objects, nodes }: NamespaceGraph, hiddenKinds: readonly HiddenKind[]): Part {
  const cards: Card[] = [];
  for (const [id, object] of objects) {
    const rows = rowsOf(object);
    const node = rows && nodes.get(id);
    if (rows && node && !isHidden(node.kind, hiddenKinds))
      cards.push({ ...node, ...exhaustedOf(object), role: "limit", summary: { key: "table", rows } });
  }
  return { cards: cards.slice(0, MAX_LIMITS), edges: [], omitted: Math.max(0, cards.length - MAX_LIMITS) };
}

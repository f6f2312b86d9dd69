/** Compares RBAC rules (component-helpers `auth/rbac/validation/policy_comparator.go`). */

export interface PolicyRule {
  verbs: string[];
  apiGroups?: string[];
  resources?: string[];
  resourceNames?: string[];
  nonResourceURLs?: string[];
}

/** Splits a rule into rules with one verb, group, resource and name each. A short rule can have very many. */
export function* partsOf(rule: PolicyRule): Generator<PolicyRule> {
  const { apiGroups = [], resources = [], verbs, resourceNames = [], nonResourceURLs = [] } = rule;
  for (const group of apiGroups) {
    for (const resource of resources) {
      for (const verb of verbs) {
        const part = { verbs: [verb], apiGroups: [group], resources: [resource] };
        if (resourceNames.length === 0) yield part;
        for (const name of resourceNames) yield { ...part, resourceNames: [name] };
      }
    }
  }
  for (const url of nonResourceURLs) {
    for (const verb of verbs) yield { verbs: [verb], nonResourceURLs: [url] };
  }
}

export const breakDown = (rule: PolicyRule): PolicyRule[] => [...partsOf(rule)];

/** Returns the parts of `wanted` that `held` does not cover. */
export const uncovered = (wanted: readonly PolicyRule[], held: readonly PolicyRule[]): PolicyRule[] =>
  wanted.flatMap(breakDown).filter((part) => !held.some((rule) => covers(rule, part)));

/** Whether a held rule covers a single-permission rule. */
export function covers(held: PolicyRule, part: PolicyRule): boolean {
  const has = (list: readonly string[] | undefined, item: string): boolean =>
    list !== undefined && (list.includes("*") || list.includes(item));
  if (!has(held.verbs, part.verbs[0] as string)) return false;
  const url = part.nonResourceURLs?.[0];
  if (url !== undefined) {
    return (held.nonResourceURLs ?? []).some(
      (own) => own === url || (own.endsWith("*") && url.startsWith(own.slice(0, -1))),
    );
  }
  const resource = part.resources?.[0] ?? "";
  const slash = resource.indexOf("/");
  const anySub = slash < 0 ? undefined : `*${resource.slice(slash)}`;
  if (!has(held.apiGroups, part.apiGroups?.[0] ?? "")) return false;
  if (!has(held.resources, resource) && (anySub === undefined || !has(held.resources, anySub))) return false;
  const names = held.resourceNames ?? [];
  if (names.length === 0) return true;
  const name = part.resourceNames?.[0];
  return name !== undefined && names.includes(name);
}

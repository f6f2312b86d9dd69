/** Formats a rules review as a table with one row per resource (kubectl `pkg/util/rbac/rbac.go`). */
import { goList } from "../../cli/quote";
import { compareCodePoints } from "../../../../shared/text/compare";

export interface ResourceRule {
  readonly verbs: readonly string[];
  readonly apiGroups?: readonly string[];
  readonly resources?: readonly string[];
  readonly resourceNames?: readonly string[];
}

export interface UrlRule {
  readonly verbs: readonly string[];
  readonly nonResourceURLs?: readonly string[];
}

/** A rule for a single resource or non-resource URL, with at most one resource name. */
interface Simple {
  readonly group: string;
  readonly resource: string;
  /** The resource name, or `""` to match all names. */
  readonly name: string;
  readonly url: string;
  readonly verbs: readonly string[];
}

/** Returns rows with the columns resource, non-resource URLs, resource names and verbs. */
export function ruleRows(resources: readonly ResourceRule[], urls: readonly UrlRule[]): readonly string[][] {
  const simple = [...compacted(resources.flatMap(broken)), ...urls.flatMap(brokenUrls)];
  return simple
    .sort((a, b) => compareCodePoints(sortText(a), sortText(b)))
    .map((rule) => [resourceText(rule), listOf(rule.url), listOf(rule.name), goList(rule.verbs)]);
}

function broken({ verbs, apiGroups = [], resources = [], resourceNames = [] }: ResourceRule): Simple[] {
  const names = resourceNames.length === 0 ? [""] : resourceNames;
  return apiGroups.flatMap((group) =>
    resources.flatMap((resource) =>
      verbs.flatMap((verb) => names.map((name) => ({ group, resource, name, url: "", verbs: [verb] }))),
    ),
  );
}

function brokenUrls({ verbs, nonResourceURLs = [] }: UrlRule): Simple[] {
  return nonResourceURLs.flatMap((url) =>
    verbs.map((verb) => ({ group: "", resource: "", name: "", url, verbs: [verb] })),
  );
}

/** Merges the verbs of rules with the same target. */
function compacted(rules: readonly Simple[]): Simple[] {
  const found = new Map<string, Simple>();
  for (const rule of rules) {
    const key = JSON.stringify([rule.group, rule.resource, rule.name]);
    const before = found.get(key)?.verbs ?? [];
    found.set(key, { ...rule, verbs: [...before, ...rule.verbs] });
  }
  return [...found.values()];
}

/** Returns the Go string form of the rule, which is used as the sort key. */
function sortText({ group, resource, name, url, verbs }: Simple): string {
  const groups = url === "" ? `[${group}]` : "[]";
  return (
    `Verbs:${goList(verbs)},APIGroups:${groups},Resources:${listOf(resource)},` +
    `ResourceNames:${listOf(name)},NonResourceURLs:${listOf(url)},`
  );
}

function listOf(text: string): string {
  return text === "" ? "[]" : `[${text}]`;
}

/** Formats a resource, such as `deployments.apps/scale`. */
function resourceText({ group, resource }: Simple): string {
  const [main = "", sub] = resource.split(/\/(.*)/s);
  return main + (group === "" ? "" : `.${group}`) + (sub === undefined ? "" : `/${sub}`);
}

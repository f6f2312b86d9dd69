/**
 * Sets of RBAC rights as text, which `let` can keep and an author can write:
 * `get,list deployments group=apps namespace=shop; get url=/metrics`.
 */
import { covers, partsOf, type PolicyRule } from "../../../shared/kubernetes/policy-rules";
import { percentDecode } from "../../../shared/text/percent-decode";

export interface Grant {
  readonly rule: PolicyRule;
  /** "" for all namespaces. */
  readonly namespace: string;
  /** The binding's kind and name, such as `RoleBinding/reader`; "" if unknown. */
  readonly binding: string;
  /** The role's kind and name, such as `Role/reader`. */
  readonly role?: string;
}

const escaped = (word: string): string => word.replaceAll(/[\s,;=%]/g, (sign) => encodeURIComponent(sign));
const listText = (words: readonly string[]): string => words.map(escaped).join(",");
const option = (name: string, words: readonly string[] = []): string =>
  words.length === 0 ? "" : `${name}=${listText(words)}`;

function grantTexts({ rule, namespace, binding, role }: Grant): readonly string[] {
  const [verbs = [], resources = []] = [rule.verbs, rule.resources].map((words) => words?.filter(Boolean));
  const groups = rule.apiGroups?.every((group) => group === "") ? [] : rule.apiGroups;
  const scope = [option("name", rule.resourceNames), namespace && option("namespace", [namespace])];
  const targets = [
    resources.length > 0 ? [listText(resources), option("group", groups), ...scope] : [],
    // A URL is in no namespace, so a RoleBinding cannot grant it.
    namespace === "" && rule.nonResourceURLs?.length ? [option("url", rule.nonResourceURLs)] : [],
  ];
  return targets
    .filter((words) => words.length > 0 && verbs.length > 0)
    .map((words) =>
      [listText(verbs), ...words, option("binding", [binding]), role && option("role", [role])]
        .filter(Boolean)
        .join(" "),
    );
}

export const rightsText = (grants: readonly Grant[]): string => grants.flatMap(grantTexts).join("; ");

function readGrant(text: string): Grant {
  const words = text.trim().split(/\s+/);
  const listOf = (word: string | undefined): string[] => [...new Set(word?.split(",").map(percentDecode))];
  const valueOf = (name: string): string | undefined =>
    words.find((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const [verbs, resources] = words.filter((word) => !word.includes("="));
  return {
    rule: {
      verbs: listOf(verbs),
      resources: listOf(resources),
      apiGroups: listOf(valueOf("group") ?? ""),
      resourceNames: listOf(valueOf("name")),
      nonResourceURLs: listOf(valueOf("url")),
    },
    namespace: valueOf("namespace") ?? "",
    binding: percentDecode(valueOf("binding") ?? ""),
    role: percentDecode(valueOf("role") ?? ""),
  };
}

/** The first of `rights` that `allowed` does not include, with one verb and one resource or URL. */
export function surplusRight(rights: string, allowed: string): Grant | undefined {
  const limits = allowed.split(";").map(readGrant);
  for (const grant of rights.split(";").map(readGrant)) {
    const applying = limits.filter(({ namespace }) => namespace === "" || namespace === grant.namespace);
    for (const part of partsOf(grant.rule))
      if (!applying.some(({ rule }) => covers(rule, part))) return { ...grant, rule: part };
  }
  return undefined;
}

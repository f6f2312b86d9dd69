/**
 * A compact notation for built-in roles. A role is `[namespace/]name`, then one indented line per rule: `verbs groups:
 * resources =names`, or `verbs paths`. Deeper indentation continues the previous line.
 */
import { compareText } from "../../../shared/text/compare";
import { splitKey } from "../../api/objects/meta";
import type { PolicyRule } from "../../api/types";

export interface NamedRules {
  readonly name: string;
  /** Empty for a ClusterRole. */
  readonly namespace: string;
  readonly rules: readonly PolicyRule[];
}

export const EVENTS = "create,patch,update core,events.k8s.io: events";

const VERBS: Readonly<Record<string, readonly string[]>> = {
  read: ["get", "list", "watch"],
  write: ["create", "delete", "deletecollection", "patch", "update"],
};

export function parseRoles(text: string): readonly NamedRules[] {
  return text
    .trim()
    .split(/\n(?=\S)/)
    .map((role) => {
      const [key = "", ...rules] = role.split(/\n {2}(?=\S)/);
      const { namespace, name } = splitKey(key);
      return { namespace, name, rules: rules.map(parseRule) };
    });
}

function parseRule(line: string): PolicyRule {
  const [short = "", groups = "", ...words] = line.split(/\s+/);
  const verbs = short
    .split(",")
    .flatMap((verb) => VERBS[verb] ?? verb)
    .sort(compareText);
  if (!groups.endsWith(":")) return { verbs, nonResourceURLs: [groups, ...words] };
  const resourceNames = words.filter((word) => word.startsWith("=")).map((word) => word.slice(1));
  return {
    verbs,
    apiGroups: groups
      .slice(0, -1)
      .split(",")
      .map((group) => (group === "core" ? "" : group)),
    resources: words.filter((word) => !word.startsWith("=")),
    ...(resourceNames.length > 0 && { resourceNames }),
  };
}

/** Finds the permissions that a user tries to grant without holding them. */
import { compareText } from "../../../shared/text/compare";
import { uncovered } from "../../../shared/kubernetes/policy-rules";
import { forbidden } from "../../api/requests/status";
import type { PolicyRule, Status } from "../../api/types";
import type { Authorizer } from "./authorizer";
import type { EscalationRequest } from "./escalation";

/** Returns an error that lists the permissions the user does not hold. */
export function missingRights(
  authorizer: Authorizer,
  { def, object, user, namespace }: EscalationRequest,
  wanted: readonly PolicyRule[],
): Status | undefined {
  const held = authorizer.rbac.rulesIn(user, namespace);
  const lacking = uncovered(wanted, held);
  if (lacking.length === 0) return undefined;
  const texts = [...new Set(compact(lacking).map(ruleText))].sort(compareText);
  const why =
    `user ${JSON.stringify(user.name)} (groups=${quoted(user.groups)}) ` +
    `is attempting to grant RBAC permissions not currently held:\n${texts.join("\n")}`;
  return forbidden(def, object.metadata.name ?? "", why);
}

/** Merges rules for the same resource by combining their verbs. */
function compact(parts: readonly PolicyRule[]): PolicyRule[] {
  const joined = new Map<string, PolicyRule>();
  const made: PolicyRule[] = [];
  for (const part of parts) {
    if (part.nonResourceURLs !== undefined) {
      made.push(part);
      continue;
    }
    const key = JSON.stringify([part.apiGroups, part.resources, part.resourceNames]);
    const known = joined.get(key);
    joined.set(key, known === undefined ? part : { ...known, verbs: [...known.verbs, ...part.verbs] });
  }
  return [...made, ...joined.values()];
}

function ruleText({ apiGroups, resources, nonResourceURLs, resourceNames, verbs }: PolicyRule): string {
  const parts: string[] = [];
  const add = (name: string, list: readonly string[] | undefined): void => {
    if (list !== undefined && list.length > 0) parts.push(`${name}:${quoted(list)}`);
  };
  add("APIGroups", apiGroups);
  add("Resources", resources);
  add("NonResourceURLs", nonResourceURLs);
  add("ResourceNames", resourceNames);
  add("Verbs", verbs);
  return `{${parts.join(", ")}}`;
}

/** Formats a list like Go's `%q`. */
function quoted(list: readonly string[]): string {
  return `[${list.map((item) => JSON.stringify(item)).join(" ")}]`;
}

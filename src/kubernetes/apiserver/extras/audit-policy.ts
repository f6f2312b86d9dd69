/** Decides which requests are audited, and at which level (apiserver `pkg/audit/policy/checker.go`). */
import { isRecord, listIn, recordsIn, textsIn } from "../../../shared/data/record";
import { err, ok, type Result } from "../../../shared/result";
import type { OwnFiles, ServedRequest } from "./extras";

export const LEVELS = ["None", "Metadata", "Request", "RequestResponse"] as const;
export type Level = (typeof LEVELS)[number];

export type Stage = "RequestReceived" | "ResponseStarted" | "ResponseComplete" | "Panic";

interface Resources {
  readonly group: string;
  readonly resources: readonly string[];
  readonly resourceNames: readonly string[];
}

interface Rule {
  readonly level: Level;
  readonly users: readonly string[];
  readonly userGroups: readonly string[];
  readonly verbs: readonly string[];
  readonly resources: readonly Resources[];
  readonly namespaces: readonly string[];
  readonly nonResourceURLs: readonly string[];
  readonly omitStages: readonly string[];
  readonly omitManagedFields?: boolean;
}

export interface Policy {
  readonly rules: readonly Rule[];
  readonly omitStages: readonly string[];
  readonly omitManagedFields: boolean;
}

/** The audit settings for one request. */
export interface AuditDecision {
  readonly level: Level;
  readonly omitted: readonly string[];
  readonly omitManagedFields: boolean;
}

/** Parses a policy file. Error messages match upstream. */
export function readPolicy(path: string, files: OwnFiles): Result<Policy, string> {
  const text = files.read(path);
  const fails = (why: string) => err(`loading audit policy file: ${why}`);
  if (text === undefined)
    return fails(`failed to read file path "${path}": open ${path}: no such file or directory`);
  const value = files.parse(text);
  if (!isRecord(value) || value["kind"] !== "Policy" || value["apiVersion"] !== "audit.k8s.io/v1") {
    const { kind = "", apiVersion = "" } = isRecord(value) ? value : {};
    return fails(
      `failed decoding: no kind "${String(kind)}" is registered for version "${String(apiVersion)}": from file ${path}`,
    );
  }
  const rules = listIn(value["rules"]);
  if (rules.length === 0) return fails(`loaded illegal policy with 0 rules from file ${path}`);
  const read: Rule[] = [];
  for (const [i, rule] of rules.entries()) {
    const fields = isRecord(rule) ? rule : {};
    const level = LEVELS.find((one) => one === fields["level"]);
    if (level === undefined) {
      const known = LEVELS.map((one) => `"${one}"`).join(", ");
      const named = JSON.stringify(fields["level"] ?? "");
      return fails(`rules[${i}].level: Unsupported value: ${named}: supported values: ${known}`);
    }
    read.push(ruleOf(level, fields));
  }
  const omitManagedFields = value["omitManagedFields"] === true;
  return ok({ rules: read, omitStages: textsIn(value["omitStages"]), omitManagedFields });
}

/** Parses a rule, ignoring unknown fields as upstream does. */
function ruleOf(level: Level, fields: Readonly<Record<string, unknown>>): Rule {
  const { omitManagedFields } = fields;
  return {
    level,
    users: textsIn(fields["users"]),
    userGroups: textsIn(fields["userGroups"]),
    verbs: textsIn(fields["verbs"]),
    namespaces: textsIn(fields["namespaces"]),
    nonResourceURLs: textsIn(fields["nonResourceURLs"]),
    omitStages: textsIn(fields["omitStages"]),
    ...(typeof omitManagedFields === "boolean" && { omitManagedFields }),
    resources: recordsIn(fields["resources"]).map((one) => ({
      group: typeof one["group"] === "string" ? one["group"] : "",
      resources: textsIn(one["resources"]),
      resourceNames: textsIn(one["resourceNames"]),
    })),
  };
}

/** The first matching rule wins. */
export function evaluateAuditPolicy(
  policy: Policy,
  served: Pick<ServedRequest, "info" | "user">,
): AuditDecision {
  const rule = policy.rules.find((one) => fits(one, served));
  return {
    level: rule?.level ?? "None",
    omitted: [...policy.omitStages, ...(rule?.omitStages ?? [])],
    omitManagedFields: rule?.omitManagedFields ?? policy.omitManagedFields,
  };
}

const isIn = (list: readonly string[], value: string): boolean => list.length === 0 || list.includes(value);

function fits(rule: Rule, { info, user }: Pick<ServedRequest, "info" | "user">): boolean {
  if (!isIn(rule.users, user.name) || !isIn(rule.verbs, info.verb)) return false;
  if (rule.userGroups.length > 0 && !user.groups.some((group) => isIn(rule.userGroups, group))) return false;
  const { resources, namespaces, nonResourceURLs } = rule;
  if (resources.length > 0 || namespaces.length > 0) {
    if (!info.isResource || !isIn(namespaces, info.namespace)) return false;
    return resources.length === 0 || resources.some((one) => covers(one, info));
  }
  if (nonResourceURLs.length === 0) return true;
  return (
    !info.isResource &&
    nonResourceURLs.some((url) =>
      url.endsWith("*") ? info.path.startsWith(url.slice(0, -1)) : info.path === url,
    )
  );
}

function covers(
  { group, resources, resourceNames }: Resources,
  { group: requestGroup, resource, subresource, name }: ServedRequest["info"],
): boolean {
  if (group !== requestGroup) return false;
  if (resources.length === 0) return true;
  if (!isIn(resourceNames, name)) return false;
  const whole = subresource === "" ? resource : `${resource}/${subresource}`;
  return resources.some(
    (one) =>
      one === whole ||
      one === "*" ||
      (subresource !== "" && (one === `*/${subresource}` || one === `${resource}/*`)),
  );
}

/** Matches Kyverno rules to objects, and presents workloads to them as pods. */
import type { Review } from "../kit/admission-review";
import { compileLabelSelector, type ApiObject, type LabelSelector } from "../kit/api";
import { at, matchesWildcards, isRecord, recordsIn, textIn, textsIn, parseWildcards } from "../kit/shared";

export const CONTROLLERS = [
  "DaemonSet",
  "Deployment",
  "Job",
  "StatefulSet",
  "ReplicaSet",
  "ReplicationController",
  "CronJob",
];

/** The input of a rule: the original request, or one derived from its pod template. */
export interface View {
  readonly review: Review;
  /** The rule name's prefix, and the path to the pod template. */
  readonly prefix: string;
  readonly path: readonly string[];
}

/** A pod template's name defaults to its owner's. */
const podIn = (object: ApiObject | null, path: readonly string[]): ApiObject | null => {
  const template = at(object, path.join("."));
  if (!isRecord(template)) return null;
  const name = object?.metadata.name ?? "";
  const metadata = isRecord(template["metadata"]) ? template["metadata"] : {};
  return { apiVersion: "v1", kind: "Pod", ...template, metadata: { name, ...metadata } };
};

/** Presents a workload's pod template as a request for a pod. */
export function podView(review: Review): View | undefined {
  const { kind } = review.kind;
  if (!CONTROLLERS.includes(kind)) return undefined;
  const isCron = kind === "CronJob";
  const path = isCron ? ["spec", "jobTemplate", "spec", "template"] : ["spec", "template"];
  const object = podIn(review.object, path);
  if (object === null) return undefined;
  return {
    prefix: isCron ? "autogen-cronjob-" : "autogen-",
    path,
    review: {
      ...review,
      kind: { group: "", version: "v1", kind: "Pod" },
      object,
      oldObject: podIn(review.oldObject, path),
    },
  };
}

/** Normalizes a match block to a list of filters. If `all` is set, every filter must match. */
function filtersIn(match: unknown): { readonly all: boolean; readonly filters: readonly unknown[] } {
  const [any, all] = [recordsIn(at(match, "any")), recordsIn(at(match, "all"))];
  if (any.length > 0) return { all: false, filters: any };
  return all.length > 0
    ? { all: true, filters: all }
    : { all: false, filters: isRecord(match) ? [match] : [] };
}

export const kindsIn = (rule: unknown): readonly string[] =>
  filtersIn(at(rule, "match")).filters.flatMap((filter) => textsIn(at(filter, "resources.kinds")));

/** Whether pod rules also apply to pod controllers. They do not if they select by name or label. */
export function isForControllers(rules: readonly unknown[]): boolean {
  return rules.every((rule) => {
    const { filters } = filtersIn(at(rule, "match"));
    return (
      at(rule, "generate") === undefined &&
      at(rule, "mutate.patchesJson6902") === undefined &&
      [...filters, ...filtersIn(at(rule, "exclude")).filters].every((filter) => {
        const kinds = textsIn(at(filter, "resources.kinds"));
        const isNarrow = ["name", "names", "selector", "annotations"].some(
          (key) => at(filter, `resources.${key}`) !== undefined,
        );
        return !isNarrow && (kinds.length < 2 || !kinds.includes("Pod"));
      })
    );
  });
}

export function concerns(rule: unknown, review: Review, namespace: ApiObject | undefined): boolean {
  const is = (match: unknown): boolean => {
    const { all, filters } = filtersIn(match);
    const fit = (filter: unknown): boolean => isFiltered(filter, review, namespace);
    return filters.length > 0 && (all ? filters.every(fit) : filters.some(fit));
  };
  return is(at(rule, "match")) && !is(at(rule, "exclude"));
}

const isSelector = (value: unknown): value is LabelSelector => isRecord(value);

function isFiltered(
  filter: unknown,
  { kind, object, oldObject, ...review }: Review,
  namespace: ApiObject | undefined,
): boolean {
  const wanted = at(filter, "resources");
  const metadata: ApiObject["metadata"] = (object ?? oldObject)?.metadata ?? {};
  const isNamed = (name: string, patterns: readonly string[]): boolean =>
    patterns.length === 0 || patterns.some((one) => matchesWildcards(name, parseWildcards(one, "*?")));
  const kinds = textsIn(at(wanted, "kinds"));
  if (kinds.length > 0 && !kinds.some((one) => isKind(one, kind, review.subResource ?? ""))) return false;
  const name = metadata.name ?? metadata.generateName ?? "";
  const names = [...textsIn(at(wanted, "names")), textIn(wanted, "name")].filter((one) => one !== "");
  if (!isNamed(name, names)) return false;
  const home = kind.kind === "Namespace" ? name : review.namespace;
  if (!isNamed(home, textsIn(at(wanted, "namespaces")))) return false;
  const operations = textsIn(at(wanted, "operations"));
  if (operations.length > 0 && review.operation !== "" && !operations.includes(review.operation))
    return false;
  const [labels, homes] = [at(wanted, "selector"), at(wanted, "namespaceSelector")];
  if (isSelector(labels) && !compileLabelSelector(labels).matches(metadata.labels)) return false;
  if (isSelector(homes) && !compileLabelSelector(homes).matches(namespace?.metadata.labels)) return false;
  const { username, groups } = review.userInfo;
  const subjects = recordsIn(at(filter, "subjects"));
  const isUser = subjects.some((one) => {
    const its = textIn(one, "name");
    if (one["kind"] === "ServiceAccount")
      return username === `system:serviceaccount:${textIn(one, "namespace")}:${its}`;
    return one["kind"] === "Group"
      ? groups.includes(its)
      : matchesWildcards(username, parseWildcards(its, "*?"));
  });
  const roles = textsIn(at(filter, "clusterRoles"));
  // Role matching supports only cluster administrators.
  const isAdmin = groups.some((group) => group === "system:masters" || group === "kubeadm:cluster-admins");
  return (
    (subjects.length === 0 || isUser) && (roles.length === 0 || (roles.includes("cluster-admin") && isAdmin))
  );
}

/** `Pod`, `apps/v1/Deployment`, `*`, `Pod/exec`. */
function isKind(wanted: string, { group, version, kind }: Review["kind"], subresource: string): boolean {
  const parts = wanted.split("/");
  const at = parts.findIndex((part) => /^[A-Z*]/.test(part) && part !== "*");
  const name = parts[at < 0 ? parts.length - 1 : at] ?? "";
  const [below = ""] = at < 0 ? [] : parts.slice(at + 1);
  const before = at > 0 ? parts.slice(0, at) : [];
  const [itsVersion = "*", itsGroup = before.length === 1 ? "" : "*"] = [...before].reverse();
  const isLike = (text: string, pattern: string): boolean =>
    matchesWildcards(text, parseWildcards(pattern, "*?"));
  return (
    isLike(kind, name) &&
    below === subresource &&
    (before.length === 0 || (isLike(version, itsVersion) && isLike(group, itsGroup)))
  );
}

/** Finds the workload that may create the pods behind a selector at run time, judging by its RBAC permissions. */
import { at, recordsIn, textIn, textsIn } from "../../../shared/data/record";
import type { Labels, StoredObject } from "../../../kubernetes/api/types";
import type { Fields } from "../../../engine/twin/reading/objects";
import { templateOf } from "../../../engine/twin/repair/templates";

/** Resources whose creation leads to pods, by API group. */
const POD_SOURCES: Readonly<Record<string, readonly string[]>> = {
  "": ["pods"],
  apps: ["deployments", "statefulsets", "daemonsets", "replicasets"],
  batch: ["jobs", "cronjobs"],
};

/** The default ClusterRoles for users that allow creating and labelling pods. */
const WRITER_ROLES: ReadonlySet<unknown> = new Set(["cluster-admin", "admin", "edit"]);

const namespaceOf = ({ metadata }: Fields): string => textIn(metadata, "namespace") || "default";

/**
 * @param target a Service or PodDisruptionBudget whose selector matches no pod template
 * @returns undefined also if the target is evidently for one of the workloads, so that its selector is wrong
 */
export function findPodCreator(
  target: StoredObject,
  selector: Labels,
  workloads: readonly StoredObject[],
  manifests: readonly Fields[],
): StoredObject | undefined {
  const { namespace = "default", name } = target.metadata;
  const creators = workloads.filter((workload) => isAllowed(workload, namespace, manifests, allowsCreation));
  const hasLabel = (workload: StoredObject, key: string): boolean =>
    templateOf(workload)?.metadata?.labels?.[key] === selector[key];
  // Labels that a creator has too, such as the Helm release, point to no particular workload.
  const distinctive = Object.keys(selector).filter(
    (key) => !creators.some((creator) => hasLabel(creator, key)),
  );
  // A selector that adds to a workload's labels picks among its pods, which `selfLabelled` handles.
  const mayLabelItself = (workload: StoredObject): boolean => {
    const keys = Object.keys(templateOf(workload)?.metadata?.labels ?? {});
    return (
      keys.length > 0 &&
      keys.every((key) => hasLabel(workload, key)) &&
      isAllowed(workload, namespace, manifests, allowsLabelling)
    );
  };
  const isIntended = (workload: StoredObject): boolean =>
    name === workload.metadata.name ||
    mayLabelItself(workload) ||
    (!creators.includes(workload) && name.startsWith(`${workload.metadata.name}-`)) ||
    distinctive.some((key) => hasLabel(workload, key));
  const local = workloads.filter(({ metadata }) => metadata.namespace === namespace);
  return local.some(isIntended) ? undefined : creators[0];
}

function isAllowed(
  workload: StoredObject,
  namespace: string,
  manifests: readonly Fields[],
  allows: (rule: Fields) => boolean,
): boolean {
  return manifests.some((binding) => {
    const { kind } = binding;
    const applies =
      kind === "ClusterRoleBinding" || (kind === "RoleBinding" && namespaceOf(binding) === namespace);
    if (!applies || !binds(binding, workload)) return false;
    const [roleKind, roleName] = [at(binding, "roleRef.kind"), at(binding, "roleRef.name")];
    if (roleKind === "ClusterRole" && WRITER_ROLES.has(roleName)) return true;
    return manifests
      .filter((role) => role["kind"] === roleKind && at(role, "metadata.name") === roleName)
      .filter((role) => roleKind === "ClusterRole" || namespaceOf(role) === namespace)
      .some(({ rules }) => recordsIn(rules).some(allows));
  });
}

function binds(binding: Fields, workload: StoredObject): boolean {
  const { namespace } = workload.metadata;
  const account = templateOf(workload)?.spec?.serviceAccountName || "default";
  return recordsIn(binding["subjects"]).some((subject) => {
    const { kind, name } = subject;
    if (kind === "Group")
      return name === "system:serviceaccounts" || name === `system:serviceaccounts:${namespace}`;
    if (kind === "User") return name === `system:serviceaccount:${namespace}:${account}`;
    return name === account && (textIn(subject, "namespace") || namespaceOf(binding)) === namespace;
  });
}

const covers = (entries: unknown, wanted: readonly string[]): boolean =>
  textsIn(entries).some((entry) => entry === "*" || wanted.includes(entry));

const allowsCreation = ({ verbs, apiGroups, resources, resourceNames }: Fields): boolean =>
  covers(verbs, ["create"]) &&
  textsIn(resourceNames).length === 0 &&
  Object.entries(POD_SOURCES).some(
    ([group, names]) => covers(apiGroups, [group]) && covers(resources, names),
  );

const allowsLabelling = ({ verbs, apiGroups, resources }: Fields): boolean =>
  covers(verbs, ["patch", "update"]) && covers(apiGroups, [""]) && covers(resources, ["pods"]);

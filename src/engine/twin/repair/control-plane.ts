/** Removes obstacles to starting the twin's control plane, which is newer than the dump's and starts from scratch. */
import { clusterRoles, RBAC_AUTO_UPDATE } from "../../../kubernetes/api/kinds/cluster-role";
import { clusterRoleBindings } from "../../../kubernetes/api/kinds/cluster-role-binding";
import { namespaces } from "../../../kubernetes/api/kinds/namespace";
import { resourceQuotas } from "../../../kubernetes/api/kinds/resource-quota";
import type { ResourceDefinition } from "../../../kubernetes/api/resource";
import type { StoredObject } from "../../../kubernetes/api/types";
import { titleOf, type TwinDraft, type Repair, type DraftObject } from "./twin-draft";

/** The built-in roles and bindings that components need. */
const COMPONENT_RBAC =
  /^system:(?:kube-scheduler|(?:kube|cloud)-controller-manager|node-proxier|controller:.+)$/;
const SYSTEM_NAMESPACE = /^(?:default|kube-(?:system|public|node-lease))$/;
const LEASES = "count/leases.coordination.k8s.io";

export const unblockControlPlane: Repair = (cluster) => {
  const drop = [...unreconcilable(cluster, clusterRoles), ...unreconcilable(cluster, clusterRoleBindings)];
  const put = [...activeNamespaces(cluster), ...quotasWithoutLeases(cluster)];
  return { drop, put, guesses: { controlPlaneUnblocked: [...drop, ...put].map(titleOf) } };
};

/** RBAC objects that the API server could not reconcile. It recreates them once they are dropped. */
function unreconcilable<T extends StoredObject>(
  cluster: TwinDraft,
  def: ResourceDefinition<T>,
): readonly T[] {
  return cluster.of(def).filter((object) => {
    const { name, annotations, finalizers = [] } = object.metadata;
    if (!COMPONENT_RBAC.test(name)) return false;
    return (
      annotations?.[RBAC_AUTO_UPDATE] === "false" ||
      finalizers.length > 0 ||
      def.validateCreate(object).length > 0
    );
  });
}

/** Nothing can be created in a terminating namespace. */
const activeNamespaces = (cluster: TwinDraft): readonly DraftObject[] =>
  cluster.of(namespaces).flatMap(({ metadata: { deletionTimestamp, ...metadata }, ...namespace }) => {
    const isEnding = deletionTimestamp !== undefined || namespace.status.phase === "Terminating";
    return isEnding && SYSTEM_NAMESPACE.test(metadata.name)
      ? { ...namespace, metadata, status: { phase: "Active" } }
      : [];
  });

/**
 * These quotas count the dump's Leases, which a twin lacks. The controller that would recount them needs a Lease
 * first.
 */
const quotasWithoutLeases = (cluster: TwinDraft): readonly DraftObject[] =>
  cluster.of(resourceQuotas).flatMap((quota) => {
    const { metadata, spec, status } = quota;
    if (spec?.hard?.[LEASES] === undefined || !SYSTEM_NAMESPACE.test(metadata.namespace)) return [];
    return {
      ...quota,
      spec: { ...spec, hard: withoutLeases(spec.hard) },
      status: { hard: withoutLeases(status.hard), used: withoutLeases(status.used) },
    };
  });

const withoutLeases = (amounts: object = {}): object =>
  Object.fromEntries(Object.entries(amounts).filter(([name]) => name !== LEASES));

/** Grants permissions to service accounts when the dump has no RBAC bindings, as is common. */
import { clusterRoleBindings } from "../../../kubernetes/api/kinds/cluster-role-binding";
import { pods } from "../../../kubernetes/api/kinds/pod";
import { roleBindings } from "../../../kubernetes/api/kinds/role-binding";
import { titleOf, type Repair } from "./twin-draft";
import { isModelled } from "./models";
import { normalizeSynthetic } from "./normalize";

const BINDING_NAME = "accounts-of-the-dump";

/** Modelled programs call the API like the real ones. They worked in the real cluster, so they get cluster-admin. */
export const grantAccess: Repair = (cluster) => {
  if (cluster.of(clusterRoleBindings).length + cluster.of(roleBindings).length > 0) return {};
  const accounts = new Map(
    cluster.of(pods).flatMap(({ metadata: { namespace }, spec }) => {
      if (!spec.containers.some((container) => isModelled(container, spec))) return [];
      const name = spec.serviceAccountName || "default";
      return [[`${namespace}/${name}`, { kind: "ServiceAccount", namespace, name }] as const];
    }),
  );
  if (accounts.size === 0) return {};
  const { apiVersion, kind, group: apiGroup } = clusterRoleBindings;
  const roleRef = { apiGroup, kind: "ClusterRole", name: "cluster-admin" };
  const body = { apiVersion, kind, metadata: {}, roleRef, subjects: [...accounts.values()] };
  const binding = normalizeSynthetic(clusterRoleBindings, body, undefined, BINDING_NAME);
  return { put: [binding], guesses: { made: [titleOf(binding)] } };
};

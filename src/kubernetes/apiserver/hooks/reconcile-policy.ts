/**
 * Adds missing entries to an existing built-in role or binding, keeping user additions (component-helpers
 * `auth/rbac/reconciliation`).
 */
import { deepEqual } from "../../../shared/data/deep-equal";
import { RBAC_AUTO_UPDATE } from "../../api/kinds/cluster-role";
import { uncovered } from "../../../shared/kubernetes/policy-rules";
import type { ResourceDefinition } from "../../api/resource";
import type { ApiObject, ClusterRole, RoleBinding } from "../../api/types";
import type { Task } from "../../../machine/kernel/task";
import { createObject } from "../registry/create";
import { deleteObject } from "../registry/delete";
import { ownScope, type Scope } from "../registry/scope";
import { updateObject } from "../registry/update";
import type { Server } from "../server";

/** A role or a binding. */
type Policy = ApiObject &
  Partial<Pick<ClusterRole, "rules" | "aggregationRule"> & Pick<RoleBinding, "roleRef" | "subjects">>;

/** @returns false when a write failed */
export function* reconcilePolicy(server: Server, def: ResourceDefinition, wanted: Policy): Task<boolean> {
  const { name = "", namespace = "" } = wanted.metadata;
  const found: Policy | undefined = server.caches.find(def, namespace, name);
  if (found === undefined || found.metadata.annotations?.[RBAC_AUTO_UPDATE] === "false") return true;
  const isSameRole = deepEqual(found.roleRef, wanted.roleRef);
  const next = united(found, wanted);
  if (isSameRole && deepEqual(next, found)) return true;
  server.kernel.setQuiet(false);
  const scope = (verb: string): Scope => ownScope(server, def, verb, namespace, name);
  if (isSameRole) {
    const updated = yield* updateObject(server, scope("update"), next);
    // An object imported from a dump may be invalid, and retrying would not help.
    return updated.ok || updated.error.reason === "Invalid";
  }
  // roleRef is immutable, so recreate the binding.
  const preconditions = { uid: found.metadata.uid ?? "" };
  if (!(yield* deleteObject(server, scope("delete"), { preconditions })).ok) return false;
  const made = yield* createObject(server, ownScope(server, def, "create", namespace), wanted);
  return made.ok || made.error.reason === "AlreadyExists";
}

function united({ aggregationRule, ...found }: Policy, wanted: Policy): Policy {
  const { metadata, rules } = found;
  const missing = deepEqual(rules, wanted.rules) ? [] : uncovered(wanted.rules ?? [], rules ?? []);
  const selectors = wanted.aggregationRule?.clusterRoleSelectors;
  return {
    ...found,
    metadata: {
      ...metadata,
      labels: { ...wanted.metadata.labels, ...metadata.labels },
      annotations: { ...wanted.metadata.annotations, ...metadata.annotations },
    },
    ...(missing.length > 0 && { rules: [...(rules ?? []), ...missing] }),
    ...(wanted.subjects && { subjects: union(found.subjects ?? [], wanted.subjects) }),
    ...(selectors && {
      aggregationRule: {
        clusterRoleSelectors: union(aggregationRule?.clusterRoleSelectors ?? [], selectors),
      },
    }),
  };
}

const union = <T>(own: readonly T[], more: readonly T[]): T[] => [
  ...own,
  ...more.filter((one) => !own.some((other) => deepEqual(one, other))),
];

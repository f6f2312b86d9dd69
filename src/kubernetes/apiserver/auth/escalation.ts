/**
 * Prevents privilege escalation: writing a role requires all its permissions or the `escalate` verb, and binding one
 * requires them or `bind` (`pkg/registry/rbac/{escalation_check.go,validation}`).
 */
import { clusterRoleBindings } from "../../api/kinds/cluster-role-binding";
import { clusterRoles } from "../../api/kinds/cluster-role";
import { roleBindings } from "../../api/kinds/role-binding";
import { roles } from "../../api/kinds/role";
import { deepEqual } from "../../../shared/data/deep-equal";
import type { ResourceDefinition } from "../../api/resource";
import { notFound } from "../../api/requests/status";
import type { ApiObject, ClusterRole, PolicyRule, Role, RoleBinding, RoleRef, Status } from "../../api/types";
import { RBAC_GROUP } from "../../api/validation/rbac";
import { lazyHandlers } from "../http/lazy-handlers";
import type { Authorizer } from "./authorizer";
import { LOOPBACK, MASTERS, type User } from "./user";

export interface EscalationRequest {
  readonly def: ResourceDefinition;
  readonly user: User;
  readonly namespace: string;
  readonly object: ApiObject;
  /** Undefined for creations. */
  readonly old: ApiObject | undefined;
}

const ROLES = new Set<ResourceDefinition>([roles, clusterRoles]);
const BINDINGS = new Set<ResourceDefinition>([roleBindings, clusterRoleBindings]);

/** Returns a 403 if the write would grant permissions that the user does not hold. */
export function checkEscalation(authorizer: Authorizer, request: EscalationRequest): Status | undefined {
  const { def, user } = request;
  if (def.group !== RBAC_GROUP || user === LOOPBACK || user.groups.includes(MASTERS)) return undefined;
  if (ROLES.has(def)) return checkRole(authorizer, request);
  return BINDINGS.has(def) ? checkBinding(authorizer, request) : undefined;
}

function checkRole(authorizer: Authorizer, request: EscalationRequest): Status | undefined {
  const { def, object, old } = request;
  const next = object as Role | ClusterRole;
  const prev = old as Role | ClusterRole | undefined;
  const aggregates = "aggregationRule" in next ? next.aggregationRule : undefined;
  const before = prev !== undefined && "aggregationRule" in prev ? prev.aggregationRule : undefined;
  const same = prev !== undefined && deepEqual(next.rules, prev.rules) && deepEqual(aggregates, before);
  if (same || may(authorizer, request, "escalate", def.resource, next.metadata.name)) return undefined;
  const rules = [...(next.rules ?? [])];
  // An aggregation rule could select any permission, so it requires all of them.
  if (aggregates !== undefined) rules.push(...EVERYTHING);
  return lazyHandlers.get().missingRights(authorizer, request, rules);
}

const EVERYTHING: readonly PolicyRule[] = [
  { verbs: ["*"], apiGroups: ["*"], resources: ["*"] },
  { verbs: ["*"], nonResourceURLs: ["*"] },
];

function checkBinding(authorizer: Authorizer, request: EscalationRequest): Status | undefined {
  const { namespace, object, old } = request;
  const { roleRef, subjects } = object as RoleBinding;
  const before = old as RoleBinding | undefined;
  const same =
    before !== undefined && deepEqual(before.roleRef, roleRef) && deepEqual(before.subjects, subjects);
  if (same) return undefined;
  const resource = roleRef.kind === "Role" ? "roles" : "clusterroles";
  if (may(authorizer, request, "bind", resource, roleRef.name)) return undefined;
  const rules = authorizer.rbac.rulesOfRef(roleRef, namespace);
  if (rules === undefined) return notFound({ group: RBAC_GROUP, resource }, roleRef.name);
  return lazyHandlers.get().missingRights(authorizer, request, rules);
}

function may(
  authorizer: Authorizer,
  { user, namespace }: EscalationRequest,
  verb: string,
  resource: RoleRef["name"],
  name: string,
): boolean {
  const group = RBAC_GROUP;
  const fixed = { isResource: true, path: "", subresource: "", fieldSelector: "" };
  return authorizer.authorize({ user, verb, group, resource, namespace, name, ...fixed }).allowed;
}

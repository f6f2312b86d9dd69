/**
 * Role-based access control over the cached Roles and bindings (`plugin/pkg/auth/authorizer/rbac/rbac.go`,
 * `pkg/registry/rbac/validation/rule.go`). Nothing is forbidden by a rule; what no rule allows is refused.
 */
import { clusterRoleBindings } from "../../api/kinds/cluster-role-binding";
import { clusterRoles } from "../../api/kinds/cluster-role";
import { roleBindings } from "../../api/kinds/role-binding";
import { roles } from "../../api/kinds/role";
import type { ClusterRoleBinding, PolicyRule, RoleBinding, RoleRef, Subject } from "../../api/types";
import type { Caches } from "../cache/caches";
import { ALLOWED, type AuthorizationAttributes, type Decision } from "./attributes";
import { ByCollection } from "./by-collection";
import type { User } from "./user";

type Bound = readonly [role: string, namespace: string, rules: readonly PolicyRule[]];

/** The rules that a user has: everywhere, and in single namespaces. */
interface Rules {
  readonly everywhere: readonly PolicyRule[];
  readonly inNamespace: ReadonlyMap<string, readonly PolicyRule[]>;
  /** The roles that they come from, each with the namespace of its binding. */
  readonly bound: readonly Bound[];
  /** Bindings whose role does not exist, by namespace; `""`: those that count everywhere. */
  readonly errors: readonly (readonly [namespace: string, text: string])[];
  /** Those that allow a request if it is about the right object. */
  readonly fitting: ByCollection<readonly PolicyRule[]>;
}

export class RbacAuthorizer {
  readonly #caches: Caches;
  /** By user; emptied when any role or binding changes. */
  #rules = new WeakMap<User, Rules>();

  constructor(caches: Caches) {
    this.#caches = caches;
    const forget = () => {
      this.#rules = new WeakMap();
    };
    for (const def of [clusterRoles, clusterRoleBindings, roles, roleBindings]) {
      caches.of(def).listeners.push(forget);
    }
  }

  authorize(asked: AuthorizationAttributes, collection?: string): Decision {
    const rules = this.rulesOf(asked.user);
    let fitting = collection === undefined ? undefined : rules.fitting.get(collection, asked.verb);
    if (fitting === undefined) {
      fitting = this.rulesIn(asked.user, asked.namespace).filter((rule) => ruleFits(rule, asked));
      if (collection !== undefined) rules.fitting.set(collection, asked.verb, fitting);
    }
    if (fitting.some((rule) => nameFits(rule, asked))) return ALLOWED;
    const errors = rules.errors.flatMap(([where, text]) =>
      where === "" || where === asked.namespace ? text : [],
    );
    const listed = errors.length > 1 ? `[${errors.join(", ")}]` : errors.join();
    return { allowed: false, reason: listed && `RBAC: ${listed}` };
  }

  /** The first role that allows it; "" for none. */
  roleFor(asked: AuthorizationAttributes): string {
    const allows = ([, where, rules]: Bound): boolean =>
      (where === "" || where === asked.namespace) && rules.some((rule) => ruleAllows(rule, asked));
    return this.rulesOf(asked.user).bound.find(allows)?.[0] ?? "";
  }

  /** All that a user may do, resolved through bindings. */
  rulesOf(user: User): Rules {
    const known = this.#rules.get(user);
    if (known !== undefined) return known;
    const made = this.#resolve(user);
    this.#rules.set(user, made);
    return made;
  }

  /** The rules that a user has in a namespace (`""`: at the cluster scope). */
  rulesIn(user: User, namespace: string): readonly PolicyRule[] {
    const { everywhere, inNamespace } = this.rulesOf(user);
    const own = namespace === "" ? undefined : inNamespace.get(namespace);
    return own === undefined ? everywhere : [...everywhere, ...own];
  }

  /** The rules of the role that a binding in a namespace means; undefined if there is no such role. */
  rulesOfRef(ref: RoleRef, namespace: string): readonly PolicyRule[] | undefined {
    const role =
      ref.kind === "Role"
        ? this.#caches.find(roles, namespace, ref.name)
        : this.#caches.find(clusterRoles, "", ref.name);
    return role && (role.rules ?? []);
  }

  #resolve(user: User): Rules {
    const everywhere: PolicyRule[] = [];
    const inNamespace = new Map<string, PolicyRule[]>();
    const errors: [string, string][] = [];
    const bound: Bound[] = [];
    const rulesOf = (
      { roleRef }: RoleBinding | ClusterRoleBinding,
      namespace: string,
    ): readonly PolicyRule[] => {
      const rules = this.rulesOfRef(roleRef, namespace);
      bound.push([roleRef.name, namespace, rules ?? []]);
      if (rules !== undefined) return rules;
      errors.push([
        namespace,
        `${roleRef.kind.toLowerCase()}.rbac.authorization.k8s.io "${roleRef.name}" not found`,
      ]);
      return [];
    };
    for (const binding of this.#caches.of(clusterRoleBindings).all() as readonly ClusterRoleBinding[]) {
      if (!appliesTo(binding.subjects, user, "")) continue;
      everywhere.push(...rulesOf(binding, ""));
    }
    for (const binding of this.#caches.of(roleBindings).all() as readonly RoleBinding[]) {
      const { namespace } = binding.metadata;
      if (!appliesTo(binding.subjects, user, namespace)) continue;
      const rules = rulesOf(binding, namespace);
      const list = inNamespace.get(namespace);
      if (list === undefined) inNamespace.set(namespace, [...rules]);
      else list.push(...rules);
    }
    return { everywhere, inNamespace, bound, errors, fitting: new ByCollection() };
  }
}

/** Whether one of a binding's subjects is the user. */
export function appliesTo(subjects: readonly Subject[] | undefined, user: User, namespace: string): boolean {
  if (subjects === undefined) return false;
  for (const subject of subjects) {
    switch (subject.kind) {
      case "User":
        if (subject.name === user.name) return true;
        break;
      case "Group":
        if (user.groups.includes(subject.name)) return true;
        break;
      case "ServiceAccount": {
        const where = subject.namespace ?? namespace;
        if (where === "" || !user.name.endsWith(subject.name)) break;
        if (user.name === `system:serviceaccount:${where}:${subject.name}`) return true;
        break;
      }
      default:
    }
  }
  return false;
}

export function ruleAllows(rule: PolicyRule, asked: AuthorizationAttributes): boolean {
  return ruleFits(rule, asked) && nameFits(rule, asked);
}

/** Like `ruleAllows`, but ignores the object's name. */
function ruleFits(rule: PolicyRule, asked: AuthorizationAttributes): boolean {
  if (!rule.verbs.includes("*") && !rule.verbs.includes(asked.verb)) return false;
  if (!asked.isResource) return rule.nonResourceURLs?.some((url) => pathMatches(url, asked.path)) ?? false;
  const { apiGroups, resources } = rule;
  if (apiGroups === undefined || resources === undefined) return false;
  if (!apiGroups.includes("*") && !apiGroups.includes(asked.group)) return false;
  return resourceMatches(resources, asked);
}

function nameFits(
  { resourceNames = [] }: PolicyRule,
  { isResource, name }: AuthorizationAttributes,
): boolean {
  return !isResource || resourceNames.length === 0 || resourceNames.includes(name);
}

function resourceMatches(resources: readonly string[], asked: AuthorizationAttributes): boolean {
  const { resource, subresource } = asked;
  for (const allowed of resources) {
    if (allowed === "*") return true;
    if (subresource === "") {
      if (allowed === resource) return true;
    } else if (allowed === `${resource}/${subresource}` || allowed === `*/${subresource}`) return true;
  }
  return false;
}

function pathMatches(url: string, path: string): boolean {
  if (url === "*" || url === path) return true;
  return url.endsWith("*") && path.startsWith(url.slice(0, -1));
}

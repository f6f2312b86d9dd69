/**
 * Role-based access control over the cached Roles and bindings (`plugin/pkg/auth/authorizer/rbac/rbac.go`,
 * `pkg/registry/rbac/validation/rule.go`). Rules are additive, and requests are denied by default.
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

/** A user's cluster-wide and per-namespace rules. */
interface Rules {
  readonly everywhere: readonly PolicyRule[];
  readonly inNamespace: ReadonlyMap<string, readonly PolicyRule[]>;
  /** The bound roles, each with the namespace of its binding. */
  readonly bound: readonly Bound[];
  /** Errors for bindings to missing roles, by namespace (`""` for ClusterRoleBindings). */
  readonly errors: readonly (readonly [namespace: string, text: string])[];
  /** Caches the rules that match a request, ignoring resource names. */
  readonly fitting: ByCollection<readonly PolicyRule[]>;
}

export class RbacAuthorizer {
  readonly #caches: Caches;
  /** Per-user cache, cleared when any role or binding changes. */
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

  authorize(attrs: AuthorizationAttributes, collection?: string): Decision {
    const rules = this.rulesOf(attrs.user);
    let fitting = collection === undefined ? undefined : rules.fitting.get(collection, attrs.verb);
    if (fitting === undefined) {
      fitting = this.rulesIn(attrs.user, attrs.namespace).filter((rule) => ruleFits(rule, attrs));
      if (collection !== undefined) rules.fitting.set(collection, attrs.verb, fitting);
    }
    if (fitting.some((rule) => nameFits(rule, attrs))) return ALLOWED;
    const errors = rules.errors.flatMap(([where, text]) =>
      where === "" || where === attrs.namespace ? text : [],
    );
    const listed = errors.length > 1 ? `[${errors.join(", ")}]` : errors.join();
    return { allowed: false, reason: listed && `RBAC: ${listed}` };
  }

  /** Returns the first role that allows the request, or "". */
  roleFor(attrs: AuthorizationAttributes): string {
    const allows = ([, where, rules]: Bound): boolean =>
      (where === "" || where === attrs.namespace) && rules.some((rule) => ruleAllows(rule, attrs));
    return this.rulesOf(attrs.user).bound.find(allows)?.[0] ?? "";
  }

  /** Resolves all of a user's rules through their bindings. */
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

  /** Resolves a roleRef to its rules; undefined if the role does not exist. */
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

export function ruleAllows(rule: PolicyRule, attrs: AuthorizationAttributes): boolean {
  return ruleFits(rule, attrs) && nameFits(rule, attrs);
}

/** Like `ruleAllows`, but ignores the object's name. */
function ruleFits(rule: PolicyRule, attrs: AuthorizationAttributes): boolean {
  if (!rule.verbs.includes("*") && !rule.verbs.includes(attrs.verb)) return false;
  if (!attrs.isResource) return rule.nonResourceURLs?.some((url) => pathMatches(url, attrs.path)) ?? false;
  const { apiGroups, resources } = rule;
  if (apiGroups === undefined || resources === undefined) return false;
  if (!apiGroups.includes("*") && !apiGroups.includes(attrs.group)) return false;
  return resourceMatches(resources, attrs);
}

function nameFits(
  { resourceNames = [] }: PolicyRule,
  { isResource, name }: AuthorizationAttributes,
): boolean {
  return !isResource || resourceNames.length === 0 || resourceNames.includes(name);
}

function resourceMatches(resources: readonly string[], attrs: AuthorizationAttributes): boolean {
  const { resource, subresource } = attrs;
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

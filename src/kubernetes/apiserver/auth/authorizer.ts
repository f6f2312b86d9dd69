/**
 * Checks the always-allowed cases, then the Node and RBAC authorizers (apiserver `pkg/authorization/union`,
 * `pkg/endpoints/filters/authorization.go`).
 */
import { forbidden } from "../../api/requests/status";
import type { Status } from "../../api/types";
import type { Caches } from "../cache/caches";
import { ALLOWED, type AuthorizationAttributes, type Decision, type Grant } from "./attributes";
import { NodeAuthorizer } from "./node-authorizer";
import { RbacAuthorizer } from "./rbac";
import { MASTERS } from "./user";

const ALWAYS_ALLOWED_PATHS = new Set(["/healthz", "/livez", "/readyz"]);

export class Authorizer {
  readonly rbac: RbacAuthorizer;
  readonly #node: NodeAuthorizer;
  readonly #allowsAll: boolean;

  /** @param allowsAll allow every request (`AlwaysAllow`) */
  constructor(caches: Caches, allowsAll = false) {
    this.#allowsAll = allowsAll;
    this.rbac = new RbacAuthorizer(caches);
    this.#node = new NodeAuthorizer(caches);
  }

  /** @param collection the request's collection, used as a cache key */
  authorize(attrs: AuthorizationAttributes, collection?: string): Decision {
    const { user } = attrs;
    if (this.#allowsAll || user.groups.includes(MASTERS)) return ALLOWED;
    if (!attrs.isResource && ALWAYS_ALLOWED_PATHS.has(attrs.path)) return ALLOWED;
    const byNode = this.#node.authorize(attrs);
    if (byNode.allowed) return ALLOWED;
    const byRbac = this.rbac.authorize(attrs, collection);
    if (byRbac.allowed) return ALLOWED;
    const reasons = [byNode.reason, byRbac.reason].filter((reason) => reason !== "");
    return { allowed: false, reason: reasons.join(", ") };
  }

  /** Returns the reason why a request is allowed. */
  grantOf(attrs: AuthorizationAttributes): Grant {
    if (attrs.user.groups.includes(MASTERS)) return { by: "group", name: MASTERS };
    if (this.#allowsAll || ALWAYS_ALLOWED_PATHS.has(attrs.path)) return { by: "always", name: "" };
    if (this.#node.authorize(attrs).allowed) return { by: "node", name: "" };
    return { by: "role", name: this.rbac.roleFor(attrs) };
  }
}

/** Builds the 403 for a denied request (apiserver `pkg/endpoints/handlers/responsewriters/errors.go`). */
export function accessDenied(attrs: AuthorizationAttributes, reason: string): Status {
  const tail = reason === "" ? "" : `: ${reason}`;
  const { user, verb, group, namespace } = attrs;
  if (!attrs.isResource) {
    const why = `User "${user.name}" cannot ${verb} path "${attrs.path}"${tail}`;
    return forbidden({ group: "", resource: "" }, "", why);
  }
  const resource = attrs.subresource === "" ? attrs.resource : `${attrs.resource}/${attrs.subresource}`;
  const scope = namespace === "" ? "at the cluster scope" : `in the namespace "${namespace}"`;
  const why = `User "${user.name}" cannot ${verb} resource "${resource}" in API group "${group}" ${scope}${tail}`;
  return forbidden({ group, resource: attrs.resource }, attrs.name, why);
}

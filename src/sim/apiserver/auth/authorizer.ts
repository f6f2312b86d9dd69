/**
 * Authorization modes `Node,RBAC` in this order, with what is always allowed before them
 * (apiserver `pkg/authorization/union`, `pkg/endpoints/filters/authorization.go`).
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

  /** @param allowsAll nobody is refused anything (`AlwaysAllow`) */
  constructor(caches: Caches, allowsAll = false) {
    this.#allowsAll = allowsAll;
    this.rbac = new RbacAuthorizer(caches);
    this.#node = new NodeAuthorizer(caches);
  }

  /** @param collection of a request: what is found out is remembered for others about the same */
  authorize(asked: AuthorizationAttributes, collection?: string): Decision {
    const { user } = asked;
    if (this.#allowsAll || user.groups.includes(MASTERS)) return ALLOWED;
    if (!asked.isResource && ALWAYS_ALLOWED_PATHS.has(asked.path)) return ALLOWED;
    const byNode = this.#node.authorize(asked);
    if (byNode.allowed) return ALLOWED;
    const byRbac = this.rbac.authorize(asked, collection);
    if (byRbac.allowed) return ALLOWED;
    const reasons = [byNode.reason, byRbac.reason].filter((reason) => reason !== "");
    return { allowed: false, reason: reasons.join(", ") };
  }

  /** Of a request that is allowed. */
  grantOf(asked: AuthorizationAttributes): Grant {
    if (asked.user.groups.includes(MASTERS)) return { by: "group", name: MASTERS };
    if (this.#allowsAll || ALWAYS_ALLOWED_PATHS.has(asked.path)) return { by: "always", name: "" };
    if (this.#node.authorize(asked).allowed) return { by: "node", name: "" };
    return { by: "role", name: this.rbac.roleFor(asked) };
  }
}

/** The 403 of a request that nobody allows (apiserver `pkg/endpoints/handlers/responsewriters/errors.go`). */
export function accessDenied(asked: AuthorizationAttributes, reason: string): Status {
  const tail = reason === "" ? "" : `: ${reason}`;
  const { user, verb, group, namespace } = asked;
  if (!asked.isResource) {
    const why = `User "${user.name}" cannot ${verb} path "${asked.path}"${tail}`;
    return forbidden({ group: "", resource: "" }, "", why);
  }
  const resource = asked.subresource === "" ? asked.resource : `${asked.resource}/${asked.subresource}`;
  const scope = namespace === "" ? "at the cluster scope" : `in the namespace "${namespace}"`;
  const why = `User "${user.name}" cannot ${verb} resource "${resource}" in API group "${group}" ${scope}${tail}`;
  return forbidden({ group, resource: asked.resource }, asked.name, why);
}

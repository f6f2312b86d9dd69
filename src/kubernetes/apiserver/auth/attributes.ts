import type { User } from "./user";

/** The request attributes used for authorization (apiserver `pkg/authorization/authorizer`). */
export interface AuthorizationAttributes {
  readonly user: User;
  readonly verb: string;
  readonly isResource: boolean;
  /** The request path; `""` for an access review of a resource. */
  readonly path: string;
  readonly group: string;
  readonly resource: string;
  readonly subresource: string;
  readonly namespace: string;
  readonly name: string;
  /** Field selector of lists and watches. */
  readonly fieldSelector: string;
}

/** Allow, or no opinion with a reason. No simulated authorizer denies explicitly. */
export type Decision = { readonly allowed: true } | { readonly allowed: false; readonly reason: string };

/** Why a request is allowed; `name` is that of the group or the role. */
export interface Grant {
  readonly by: "group" | "role" | "node" | "always";
  readonly name: string;
}

export const ALLOWED: Decision = { allowed: true };
export const NO_OPINION: Decision = { allowed: false, reason: "" };

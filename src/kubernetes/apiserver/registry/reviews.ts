/**
 * Authentication and authorization reviews, which are evaluated and never stored (`pkg/registry/authentication`,
 * `pkg/registry/authorization`).
 */
import { err, ok, type Result } from "../../../shared/result";
import { invalid as invalidField } from "../../api/field-error";
import { badRequest, invalid, pathNotFound } from "../../api/requests/status";
import type {
  ApiObject,
  LocalSubjectAccessReview,
  SelfSubjectAccessReview,
  SelfSubjectReview,
  SelfSubjectRulesReview,
  Status,
  SubjectAccessReview,
  TokenReview,
} from "../../api/types";
import type { AuthorizationAttributes } from "../auth/attributes";
import { makeUser, nodeOf, type User } from "../auth/user";
import { ISSUER } from "../auth/service-account-tokens";
import type { Server } from "../server";
import type { Scope } from "./scope";

type AccessSpec = NonNullable<SelfSubjectAccessReview["spec"]>;

/** Handles a POST to a review resource. */
export function handleReview(server: Server, scope: Scope, body: unknown): Result<ApiObject, Status> {
  if (typeof body !== "object" || body === null)
    return err(badRequest("the body of the request is no object"));
  const { def } = scope;
  const review = { metadata: {}, ...body, apiVersion: def.apiVersion, kind: def.kind };
  switch (def.resource) {
    case "tokenreviews":
      return ok(reviewToken(server, review as TokenReview));
    case "selfsubjectaccessreviews": {
      const selfReview = review as SelfSubjectAccessReview;
      const wrong = checkQuestion(def.kind, selfReview.spec);
      if (wrong !== undefined) return err(wrong);
      return ok({
        ...selfReview,
        status: decide(server, scope.user, selfReview.spec),
      } as SelfSubjectAccessReview);
    }
    case "subjectaccessreviews": {
      const accessReview = review as SubjectAccessReview;
      const wrong = checkQuestion(def.kind, accessReview.spec) ?? checkSubject(def.kind, accessReview.spec);
      if (wrong !== undefined) return err(wrong);
      const user = subjectOf(accessReview.spec);
      return ok({ ...accessReview, status: decide(server, user, accessReview.spec) } as SubjectAccessReview);
    }
    case "localsubjectaccessreviews":
      return reviewLocally(server, scope, review as LocalSubjectAccessReview);
    case "selfsubjectreviews":
      return ok({ ...review, status: { userInfo: userInfo(scope.user) } } as SelfSubjectReview);
    case "selfsubjectrulesreviews":
      return reviewRules(server, scope.user, review as SelfSubjectRulesReview);
    default:
      return err(pathNotFound());
  }
}

function reviewToken(server: Server, review: TokenReview): TokenReview {
  const token = review.spec?.token ?? "";
  const user = server.authenticator.ofToken(token, server.process.wallTime);
  if (user === undefined) {
    return {
      ...review,
      status: { user: {}, error: server.authenticator.tokenError(token, server.process.wallTime) },
    };
  }
  return { ...review, status: { authenticated: true, user: userInfo(user), audiences: [ISSUER] } };
}

function userInfo({ name: username, uid, groups, extra }: User) {
  const info: { username: string; uid?: string; groups: string[]; extra?: Record<string, string[]> } = {
    username,
    groups: [...groups],
  };
  if (uid !== "") info.uid = uid;
  if (Object.keys(extra).length > 0) {
    info.extra = Object.fromEntries(Object.entries(extra).map(([key, values]) => [key, [...values]]));
  }
  return info;
}

function subjectOf(spec: SubjectAccessReview["spec"]): User {
  return makeUser(spec?.user ?? "", spec?.groups ?? [], spec?.uid ?? "", spec?.extra ?? {});
}

/** Requires either resource or non-resource attributes (`pkg/apis/authorization/validation/validation.go`). */
function checkQuestion(kind: string, spec: AccessSpec | undefined): Status | undefined {
  const { resourceAttributes, nonResourceAttributes } = spec ?? {};
  const text = "exactly one of nonResourceAttributes or resourceAttributes must be specified";
  if (resourceAttributes !== undefined && nonResourceAttributes !== undefined) {
    const error = invalidField(
      "spec.nonResourceAttributes",
      nonResourceAttributes,
      `cannot be specified in combination with resourceAttributes`,
    );
    return invalid("authorization.k8s.io", kind, "", [error]);
  }
  if (resourceAttributes !== undefined || nonResourceAttributes !== undefined) return undefined;
  return invalid("authorization.k8s.io", kind, "", [invalidField("spec.resourceAttributes", null, text)]);
}

function checkSubject(kind: string, spec: SubjectAccessReview["spec"] | undefined): Status | undefined {
  if ((spec?.user ?? "") !== "" || (spec?.groups?.length ?? 0) > 0) return undefined;
  const error = invalidField("spec.user", "", "at least one of user or group must be specified");
  return invalid("authorization.k8s.io", kind, "", [error]);
}

function reviewLocally(
  server: Server,
  { namespace, def }: Scope,
  review: LocalSubjectAccessReview,
): Result<ApiObject, Status> {
  const wrong = checkQuestion(def.kind, review.spec) ?? checkSubject(def.kind, review.spec);
  if (wrong !== undefined) return err(wrong);
  const about = review.spec?.resourceAttributes?.namespace ?? "";
  if (about !== namespace) {
    const text = `spec.resourceAttributes.namespace must match namespace: ${namespace}`;
    return err(badRequest(text));
  }
  const status = decide(server, subjectOf(review.spec), review.spec);
  return ok({ ...review, metadata: { ...review.metadata, namespace }, status } as LocalSubjectAccessReview);
}

function reviewRules(server: Server, user: User, review: SelfSubjectRulesReview): Result<ApiObject, Status> {
  const namespace = review.spec?.namespace ?? "";
  if (namespace === "") return err(badRequest("no namespace on request"));
  const rules = server.authorizer.rbac.rulesIn(user, namespace);
  const resourceRules = rules
    .filter((rule) => (rule.resources ?? []).length > 0)
    .map(({ verbs, apiGroups, resources, resourceNames }) =>
      resourceNames === undefined
        ? { verbs, apiGroups, resources }
        : { verbs, apiGroups, resources, resourceNames },
    );
  const nonResourceRules = rules
    .filter((rule) => (rule.nonResourceURLs ?? []).length > 0)
    .map(({ verbs, nonResourceURLs }) => ({ verbs, nonResourceURLs }));
  // The node authorizer's decisions depend on the node's pods, and cannot be listed as rules.
  const incomplete = nodeOf(user) !== undefined;
  const status = { resourceRules, nonResourceRules, incomplete };
  if (!incomplete) return ok({ ...review, status } as ApiObject);
  const evaluationError = "node authorizer does not support user rule resolution";
  return ok({ ...review, status: { ...status, evaluationError } } as ApiObject);
}

function decide(server: Server, user: User, spec: AccessSpec): SelfSubjectAccessReview["status"] {
  const decision = server.authorizer.authorize(attributesOf(user, spec));
  if (decision.allowed) return { allowed: true };
  return decision.reason === "" ? { allowed: false } : { allowed: false, reason: decision.reason };
}

function attributesOf(user: User, spec: AccessSpec): AuthorizationAttributes {
  const requested = spec?.resourceAttributes;
  if (requested === undefined) {
    const other = spec?.nonResourceAttributes;
    return {
      user,
      verb: other?.verb ?? "",
      isResource: false,
      path: other?.path ?? "",
      group: "",
      resource: "",
      subresource: "",
      namespace: "",
      name: "",
      fieldSelector: "",
    };
  }
  return {
    user,
    verb: requested.verb ?? "",
    isResource: true,
    path: "",
    group: requested.group ?? "",
    resource: requested.resource ?? "",
    subresource: requested.subresource ?? "",
    namespace: requested.namespace ?? "",
    name: requested.name ?? "",
    fieldSelector: "",
  };
}

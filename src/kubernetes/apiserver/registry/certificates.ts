/**
 * Admission of CertificateSigningRequests: approval, signing and subject restrictions
 * (`plugin/pkg/admission/certificates/{approval,signing,subjectrestriction}`).
 */
import { lazyRules } from "../../api/lazy-rules";
import { forbidden } from "../../api/requests/status";
import { formatTime } from "../../../shared/time/time";
import type { CertificateSigningRequest, Status } from "../../api/types";
import type { Authorizer } from "../auth/authorizer";
import { MASTERS } from "../auth/user";
import { groupResource, type Scope } from "./scope";

const FOR_USERS = "kubernetes.io/kube-apiserver-client";

/** Approving or signing a CSR requires permission for its signer. */
export function checkSignerRight(
  authorizer: Authorizer,
  scope: Scope,
  { spec: { signerName } }: CertificateSigningRequest,
  verb: "approve" | "sign",
): Status | undefined {
  const { user, hub } = scope;
  const [domain] = signerName.split("/");
  const fixed = { isResource: true, path: "", subresource: "", namespace: "", fieldSelector: "" };
  const permitted = [signerName, `${domain}/*`].some((name) => {
    const attrs = { user, verb, group: hub.group, resource: "signers", name, ...fixed };
    return authorizer.authorize(attrs).allowed;
  });
  if (permitted) return undefined;
  const why = `user not permitted to ${verb} requests with signerName ${JSON.stringify(signerName)}`;
  return forbidden(groupResource(scope), scope.name, why);
}

/** Whether a status update changes fields reserved for signers. */
export function isSigning(
  { status: next }: CertificateSigningRequest,
  { status: prev }: CertificateSigningRequest,
): boolean {
  const hasFailed = ({ conditions = [] }: CertificateSigningRequest["status"]): boolean =>
    conditions.some(({ type }) => type === "Failed");
  return next.certificate !== prev.certificate || hasFailed(next) !== hasFailed(prev);
}

/** Rejects requests for a client certificate that would bypass RBAC. */
export function checkSubject(
  scope: Scope,
  { metadata, spec }: CertificateSigningRequest,
): Status | undefined {
  if (spec.signerName !== FOR_USERS) return undefined;
  if (
    !lazyRules
      .get()
      .certificateSigningRequest.organizations(spec.request ?? "")
      .includes(MASTERS)
  )
    return undefined;
  const why = `use of ${FOR_USERS} signer with ${MASTERS} group is not allowed`;
  return forbidden(groupResource(scope), metadata.name, why);
}

/** Fills in missing timestamps on a CSR's conditions. */
export function withTimes(csr: CertificateSigningRequest, now: number): CertificateSigningRequest {
  const { conditions } = csr.status;
  if (conditions === undefined) return csr;
  const time = formatTime(now);
  const timed = conditions.map((c) => ({ lastTransitionTime: time, lastUpdateTime: time, ...c }));
  return { ...csr, status: { ...csr.status, conditions: timed } };
}

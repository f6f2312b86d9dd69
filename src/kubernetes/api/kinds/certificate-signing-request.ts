import { ageColumn, column, nameColumn } from "../columns";
import { isPathSegment } from "../validation/names";
import { humanDuration } from "../notation/duration";
import { duplicate, invalid, required } from "../field-error";
import type { FieldError } from "../field-error";
import { lazyRules } from "../lazy-rules";
import { NONE } from "../printing/cells";
import { defineResource } from "../resource";
import { STATUS } from "../requests/subresources";
import type { CertificateSigningRequest } from "../types";
import { immutable } from "../validation/object-meta";

type Condition = NonNullable<CertificateSigningRequest["status"]["conditions"]>[number];

const SECOND_US = 1_000_000;
const APPROVED = "Approved";
const DENIED = "Denied";

function validateConditions(next: CertificateSigningRequest, prev: CertificateSigningRequest): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  for (const [i, condition] of (next.status.conditions ?? []).entries()) {
    const at = `status.conditions[${i}]`;
    if ((condition.type ?? "") === "") errors.push(required(`${at}.type`));
    if ((condition.status ?? "") === "") errors.push(required(`${at}.status`));
    if (seen.has(condition.type)) errors.push(duplicate(`${at}.type`, condition.type));
    seen.add(condition.type);
  }
  if (seen.has(APPROVED) && seen.has(DENIED)) {
    errors.push(
      invalid(
        "status.conditions",
        [APPROVED, DENIED],
        `${APPROVED} and ${DENIED} conditions are mutually exclusive`,
      ),
    );
  }
  for (const type of [APPROVED, DENIED, "Failed"]) {
    const had = (prev.status.conditions ?? []).some((c) => c.type === type);
    if (had && !seen.has(type)) {
      errors.push({
        type: "FieldValueForbidden",
        field: "status.conditions",
        message: `Forbidden: updates may not remove a condition of type ${JSON.stringify(type)}`,
      });
    }
  }
  return errors;
}

/** Summarizes a CSR's conditions, e.g. `Approved,Issued`. */
export function conditionCell({ status }: CertificateSigningRequest): string {
  const types = new Set((status.conditions ?? []).map((c: Condition) => c.type));
  const found: string[] = [];
  if (types.has(DENIED)) found.push(DENIED);
  else if (types.has(APPROVED)) found.push(APPROVED);
  else found.push("Pending");
  if (types.has("Failed")) found.push("Failed");
  if ((status.certificate ?? "") !== "") found.push("Issued");
  return found.join(",");
}

/** Applies a write to `/approval`, which changes only the conditions. */
export function withApproval(
  next: CertificateSigningRequest,
  prev: CertificateSigningRequest,
): CertificateSigningRequest {
  const { conditions } = next.status ?? {};
  const status = { ...prev.status };
  if (conditions === undefined) delete status.conditions;
  else status.conditions = conditions;
  return { ...prev, status };
}

export const certificateSigningRequests = defineResource<CertificateSigningRequest>({
  group: "certificates.k8s.io",
  version: "v1",
  kind: "CertificateSigningRequest",
  resource: "certificatesigningrequests",
  shortNames: ["csr"],
  namespaced: false,
  nameRule: isPathSegment,
  generation: false,
  emptyStatus: {},
  subresources: { approval: STATUS, status: STATUS },
  fields: { "spec.signerName": (csr) => csr.spec.signerName },
  columns: [
    nameColumn(),
    ageColumn(),
    column("SignerName", (csr) => csr.spec.signerName),
    column("Requestor", (csr) => csr.spec.username ?? ""),
    column("RequestedDuration", ({ spec }) =>
      spec.expirationSeconds === undefined ? NONE : humanDuration(spec.expirationSeconds * SECOND_US),
    ),
    column("Condition", conditionCell),
  ],
  // The requester and the request are immutable.
  prepareUpdate: (next, prev) => ({ ...next, spec: prev.spec }),
  validate: (csr) => lazyRules.get().certificateSigningRequest.validate(csr),
  validateUpdate(next, prev) {
    const errors: FieldError[] = [];
    immutable(next.spec, prev.spec, "spec", errors);
    return errors;
  },
  validateStatusUpdate: validateConditions,
});

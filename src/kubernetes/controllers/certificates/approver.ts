/** Approves kubelet client CSRs from authorized requesters (`pkg/controller/certificates/approver/sarapprove.go`). */
import { certificateSigningRequests } from "../../api/kinds/certificate-signing-request";
import { subjectAccessReviews } from "../../api/kinds/virtual";
import { decodeBase64 } from "../../../shared/encoding/base64";
import { readRequest } from "../../../shared/pki/request";
import type { Task } from "../../../machine/kernel/task";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";
import { KUBELET_CLIENT, SIGNERS } from "./signer";

const NAME = "certificatesigningrequest-approving-controller";

export function certificateApprover(context: ControllerContext): Controller {
  const client = context.client(NAME);
  const requests = context.informers.informer(certificateSigningRequests);

  function* sync(key: string): Task<SyncError> {
    const csr = requests.get(key);
    if (csr?.spec.signerName !== KUBELET_CLIENT || (csr.status.conditions ?? []).length > 0) return undefined;
    const { username: user = "", groups = [], usages = [] } = csr.spec;
    const request = readRequest(decodeBase64(csr.spec.request) ?? "");
    if (request === undefined || SIGNERS[KUBELET_CLIENT]?.(request, usages) !== undefined) return undefined;
    const isOwn = request.subject.some(([type, value]) => type === "CN" && value === user);
    for (const self of isOwn ? ["self", ""] : [""]) {
      const { group, resource } = certificateSigningRequests;
      const resourceAttributes = { verb: "create", group, resource, subresource: `${self}nodeclient` };
      const { apiVersion, kind } = subjectAccessReviews;
      const review = { apiVersion, kind, metadata: {}, spec: { user, groups, resourceAttributes } };
      const judged = yield* client.create(subjectAccessReviews, undefined, review);
      if (!judged.ok) return judged.error;
      if (judged.value.status?.allowed !== true) continue;
      const message = `Auto approving ${self && "self "}kubelet client certificate after SubjectAccessReview.`;
      const conditions = [{ type: "Approved", status: "True", reason: "AutoApproved", message }];
      const next = { ...csr, status: { ...csr.status, conditions } };
      const written = yield* client.update(certificateSigningRequests, next, { subresource: "approval" });
      return written.ok ? undefined : written.error;
    }
    return undefined;
  }

  const engine = new Engine(context.process, { name: NAME, workers: 1, sync });
  requests.addHandler({ onAdd: engine.enqueue, onUpdate: (_old, csr) => engine.enqueue(csr) });
  return { engine, start: () => engine.start([requests.synced]) };
}

/** Signs approved CSRs with the cluster CA (`pkg/controller/certificates/signer/signer.go`). */
import { compareText } from "../../../shared/text/compare";
import { decodeBase64, encodeBase64 } from "../../../shared/encoding/base64";
import { digest } from "../../api/notation/digest";
import { parseGoDuration } from "../../../shared/time/go-duration";
import { certificateSigningRequests } from "../../api/kinds/certificate-signing-request";
import { conditionStatus } from "../../api/objects/meta";
import { BACKDATE, EPOCH_SECONDS, KUBERNETES } from "../../../shared/pki/authorities";
import { writeCertificate } from "../../../shared/pki/certificate";
import { readRequest, type CertificateRequest } from "../../../shared/pki/request";
import { formatTime } from "../../../shared/time/time";
import type { CertificateSigningRequest } from "../../api/types";
import type { Informer } from "../../client/informer";
import type { RestClient } from "../../client/rest-client";
import { isNotFound } from "../../client/transport-error";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND } from "../../../machine/kernel/time";
import type { ControllerContext } from "../framework/context";
import { Engine, type SyncError } from "../framework/engine";
import type { Controller } from "../table";

type Status = CertificateSigningRequest["status"];

const NAME = "certificatesigningrequest-signing-controller";
const WORKERS = 5;
const MINUTE = 60;
/** The default `--cluster-signing-duration`, and the minimum that can be requested. */
const MAX_DURATION = 365 * 86_400;
const MIN_DURATION = 10 * MINUTE;
/** Backdating does not move the expiry of certificates shorter than this. */
const SHORT = 8 * 3600;

const OPTIONAL_USAGES = ["digital signature", "key encipherment"];

export const KUBELET_CLIENT = "kubernetes.io/kube-apiserver-client-kubelet";

/** Validators by signer name. Each returns an error message, or undefined. */
export const SIGNERS: Readonly<
  Record<string, (request: CertificateRequest, usages: readonly string[]) => string | undefined>
> = {
  "kubernetes.io/kube-apiserver-client": (_request, usages) => {
    const odd = usages.find((usage) => usage !== "client auth" && !OPTIONAL_USAGES.includes(usage));
    if (odd !== undefined) return `invalid usage for client certificate: ${odd}`;
    return usages.includes("client auth")
      ? undefined
      : "missing required usage for client certificate: client auth";
  },
  [KUBELET_CLIENT]: (request, usages) => {
    const { dns, emails, ips, uris } = request.names;
    if (!isOfNodes(request)) return NOT_OF_NODES;
    if (dns.length > 0) return "DNS subjectAltNames are not allowed";
    if (emails.length > 0) return "Email subjectAltNames are not allowed";
    if (ips.length > 0) return "IP subjectAltNames are not allowed";
    if (uris.length > 0) return "URI subjectAltNames are not allowed";
    return nodeName(request) ?? exactUsages(usages, "client auth");
  },
  "kubernetes.io/kubelet-serving": (request, usages) => {
    const { dns, emails, ips, uris } = request.names;
    if (!isOfNodes(request)) return NOT_OF_NODES;
    if (dns.length + ips.length === 0) return "DNS or IP subjectAltName is required";
    if (emails.length > 0) return "Email subjectAltNames are not allowed";
    if (uris.length > 0) return "URI subjectAltNames are not allowed";
    return exactUsages(usages, "server auth") ?? nodeName(request);
  },
};

const NOT_OF_NODES = "subject organization is not system:nodes";

function isOfNodes({ subject }: CertificateRequest): boolean {
  const organizations = subject.filter(([type]) => type === "O").map(([, value]) => value);
  return organizations.join() === "system:nodes";
}

const nodeName = ({ subject }: CertificateRequest): string | undefined =>
  subject.some(([type, value]) => type === "CN" && value.startsWith("system:node:"))
    ? undefined
    : "subject common name does not begin with system:node:";

function exactUsages(usages: readonly string[], needed: string): string | undefined {
  const allowed = [...OPTIONAL_USAGES, needed].sort(compareText);
  // Key encipherment is optional, because not all key types support it.
  const isRight =
    usages.includes(needed) &&
    usages.includes("digital signature") &&
    usages.every((usage) => allowed.includes(usage));
  return isRight ? undefined : `usages did not match [${allowed.join(" ")}]`;
}

class Signer implements Controller {
  readonly engine: Engine;
  readonly #process: Process;
  readonly #client: RestClient;
  readonly #requests: Informer<CertificateSigningRequest>;
  readonly #longest: number;

  constructor(context: ControllerContext) {
    this.#longest =
      Math.floor((parseGoDuration(context.signingDuration ?? "") ?? 0) / SECOND) || MAX_DURATION;
    this.#process = context.process;
    this.#client = context.client(NAME);
    this.#requests = context.informers.informer(certificateSigningRequests);
    this.engine = new Engine(context.process, {
      name: NAME,
      workers: WORKERS,
      sync: (key) => this.#sync(key),
    });
    const { enqueue } = this.engine;
    this.#requests.addHandler({ onAdd: enqueue, onUpdate: (_old, csr) => enqueue(csr) });
  }

  start(): void {
    this.engine.start([this.#requests.synced]);
  }

  *#sync(key: string): Task<SyncError> {
    const csr = this.#requests.get(key);
    if (csr === undefined || csr.status.certificate) return undefined;
    const has = (type: string): boolean => conditionStatus(csr.status.conditions, type) === "True";
    const check = Object.hasOwn(SIGNERS, csr.spec.signerName) ? SIGNERS[csr.spec.signerName] : undefined;
    if (check === undefined || !has("Approved") || has("Denied") || has("Failed")) return undefined;
    const request = readRequest(decodeBase64(csr.spec.request) ?? "");
    if (request === undefined) return undefined;
    const problem = check(request, csr.spec.usages ?? []);
    this.engine.decide(
      key,
      ["data", problem === undefined ? "Issued" : "Failed"],
      ["data", "Approved"],
      "write it",
    );
    const status = problem === undefined ? this.#signed(csr, request) : this.#failed(csr, problem);
    const next = { ...csr, status };
    const written = yield* this.#client.update(certificateSigningRequests, next, { subresource: "status" });
    return written.ok || isNotFound(written.error) ? undefined : written.error;
  }

  #failed({ status }: CertificateSigningRequest, message: string): Status {
    const condition = {
      type: "Failed",
      status: "True",
      reason: "SignerValidationFailure",
      message,
      lastUpdateTime: formatTime(this.#process.wallTime),
    };
    return { ...status, conditions: [...(status.conditions ?? []), condition] };
  }

  #signed({ spec, status, metadata }: CertificateSigningRequest, request: CertificateRequest): Status {
    const now = EPOCH_SECONDS + Math.floor(this.#process.wallTime / SECOND);
    const lasts = Math.min(Math.max(spec.expirationSeconds ?? Infinity, MIN_DURATION), this.#longest);
    const text = writeCertificate(
      {
        ...request,
        // The prefix keeps the serial positive and free of leading zeros.
        serial: `5${`${digest(metadata.uid)}${digest(metadata.name)}`.toLowerCase().slice(1)}`,
        issuer: KUBERNETES.subject,
        notBefore: now - BACKDATE,
        notAfter: now + (lasts < SHORT ? lasts : lasts - BACKDATE),
        isAuthority: false,
        usages: spec.usages ?? [],
      },
      KUBERNETES.key.publicKey,
    );
    return { ...status, certificate: encodeBase64(text) };
  }
}

export function certificateSigner(context: ControllerContext): Controller {
  return new Signer(context);
}

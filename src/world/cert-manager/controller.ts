/** cert-manager's controller: issues Certificates whose Issuer can sign within the simulation. */
import {
  decodeBase64,
  defineResource,
  encodeBase64,
  EPOCH_SECONDS,
  findCondition,
  formatTime,
  ingresses,
  keyText,
  newKey,
  parseGoDuration,
  parseTime,
  readCertificate,
  secrets,
  serialOf,
  setCondition,
  writeCertificate,
  type ApiObject,
  type ConditionLike,
  type Ingress,
  type KeyKind,
  type ResourceDefinition,
  type StoredMeta,
  type Subject,
} from "../kit/api";
import { EventRecorder, type RestClient } from "../kit/client";
import { SECOND, type Micros, type Task } from "../kit/kernel";
import { getObject, isUpToDate, orRetry, patchObject } from "../kit/objects";
import { reconcile } from "../kit/reconcile";
import type { Call } from "../kit/runtime";
import { own } from "../kit/shared";
import { syncIngress } from "./ingresses";

const HOUR = 3600;
const QUARTER = 90 * 24 * HOUR;

type Condition = ConditionLike & { readonly observedGeneration?: number | undefined };
type Issuer = ApiObject & {
  metadata: StoredMeta;
  spec?: { readonly selfSigned?: object; readonly ca?: { readonly secretName: string } };
  status?: { readonly conditions?: readonly Condition[] };
};
interface Spec {
  readonly secretName: string;
  readonly issuerRef: { readonly name: string; readonly kind?: string };
  readonly commonName?: string;
  readonly subject?: Readonly<Record<string, readonly string[] | string>>;
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  readonly emailAddresses?: readonly string[];
  readonly uris?: readonly string[];
  readonly duration?: string;
  readonly renewBefore?: string;
  readonly renewBeforePercentage?: number;
  readonly isCA?: boolean;
  readonly usages?: readonly string[];
  readonly privateKey?: { readonly algorithm?: string; readonly size?: number };
  readonly secretTemplate?: {
    readonly labels?: Record<string, string>;
    annotations?: Record<string, string>;
  };
}
type Certificate = ApiObject & {
  metadata: StoredMeta;
  spec?: Spec;
  status?: {
    readonly conditions?: readonly Condition[];
    readonly renewalTime?: string;
    readonly revision?: number;
  };
};
type Wanted = Certificate & { spec: Spec };

/** The installed CRD may not require `spec`. */
const isComplete = (asked: Certificate): asked is Wanted => asked.spec !== undefined;

const CUSTOM = { group: "cert-manager.io", version: "v1" } as const;
const CERTIFICATES = defineResource<Certificate>({
  ...CUSTOM,
  namespaced: true,
  kind: "Certificate",
  resource: "certificates",
});
const ISSUERS = [
  defineResource<Issuer>({ ...CUSTOM, namespaced: true, kind: "Issuer", resource: "issuers" }),
  defineResource<Issuer>({ ...CUSTOM, namespaced: false, kind: "ClusterIssuer", resource: "clusterissuers" }),
] as const;

/** Maps subject fields to X.509 attribute types. */
const PARTS: readonly (readonly [field: string, type: string])[] = [
  ["countries", "C"],
  ["organizations", "O"],
  ["organizationalUnits", "OU"],
  ["localities", "L"],
  ["provinces", "ST"],
  ["streetAddresses", "street"],
  ["serialNumber", "serialNumber"],
];
/** Key types by size in bits. The size determines the algorithm. */
const KEYS: Readonly<Record<string, KeyKind>> = {
  256: "ec:prime256v1",
  384: "ec:secp384r1",
  521: "ec:secp521r1",
  2048: "rsa:2048",
  4096: "rsa:4096",
  8192: "rsa:8192",
};

/** `2160h` or `1h30m` in seconds. */
function secondsIn(duration: string): number {
  return Math.floor((parseGoDuration(duration) ?? 0) / SECOND);
}

/** Seconds until renewal: two thirds of the duration, unless the spec sets a valid alternative. */
function renewedAfter({ renewBefore, renewBeforePercentage = 0 }: Spec, lasts: number): number {
  const before = renewBefore === undefined ? (lasts * renewBeforePercentage) / 100 : secondsIn(renewBefore);
  return Math.floor(before > 0 && before < lasts ? lasts - before : (lasts * 2) / 3);
}

function subjectOf({ subject = {}, commonName }: Wanted["spec"]): Subject {
  const parts = PARTS.flatMap(([field, type]) =>
    [own(subject, field) ?? []].flat().map((value) => [type, value] as const),
  );
  return commonName === undefined ? parts : [...parts, ["CN", commonName]];
}

/**
 * `authority` is the CA certificate, or undefined if self-signed. The signer is undefined if the Issuer cannot sign in
 * the simulation.
 */
type Signer = { readonly authority: string | undefined } | undefined;

export class CertManager {
  readonly #client: RestClient;
  readonly #call: Call;
  readonly #recorder: EventRecorder;

  constructor(client: RestClient, call: Call) {
    this.#client = client;
    this.#call = call;
    this.#recorder = new EventRecorder(client, "cert-manager");
  }

  start(): void {
    const [client, call] = [this.#client, this.#call];
    for (const def of ISSUERS)
      reconcile(client, call, { for: def, watches: [secrets], reconcile: (one) => this.#verify(def, one) });
    const watches = [...ISSUERS, secrets];
    reconcile(client, call, {
      for: CERTIFICATES,
      watches,
      watchesStatus: true,
      reconcile: (one) => this.#issue(one),
    });
    const shim = (ingress: Ingress): Task => syncIngress(client, CERTIFICATES, ingress);
    reconcile(client, call, { for: ingresses, owns: [CERTIFICATES], reconcile: shim });
  }

  /** Updates an Issuer's Ready condition. */
  *#verify(def: (typeof ISSUERS)[number], issuer: Issuer): Task {
    const [signer, ...why] = yield* this.#signerOf(issuer);
    const conditions = setCondition(issuer.status?.conditions, this.#ready(issuer, !!signer, ...why));
    yield* this.#updateStatus(def, issuer, { conditions });
  }

  *#updateStatus(def: ResourceDefinition, object: Issuer | Wanted, changes: object): Task {
    if (isUpToDate(object.status, changes)) return;
    const next = { ...object, status: { ...object.status, ...changes } };
    orRetry(yield* this.#client.update(def, next, { subresource: "status" }));
  }

  *#signerOf({ spec = {}, metadata }: Issuer): Task<[signer: Signer, reason: string, message?: string]> {
    if (spec.selfSigned !== undefined) return [{ authority: undefined }, "IsReady"];
    if (spec.ca === undefined) return [undefined, "NotSimulated", "here only selfSigned and ca can sign"];
    const namespace = metadata.namespace ?? this.#call.context.sandbox.namespace;
    const secret = yield* this.#client.get(secrets, namespace, spec.ca.secretName, { quiet: true });
    const authority = decodeBase64(orRetry(secret)?.data?.["tls.crt"] ?? "") ?? "";
    const failed = "Error getting keypair for CA issuer";
    if (!secret.ok) return [undefined, "ErrGetKeyPair", `${failed}: ${secret.error.message}`];
    return readCertificate(authority)?.isAuthority === true
      ? [{ authority }, "KeyPairVerified", "Signing CA verified"]
      : [undefined, "ErrInvalidKeyPair", `${failed}: certificate is not a CA`];
  }

  #ready({ metadata }: Issuer | Wanted, isReady: boolean, reason: string, message?: string): Condition {
    const lastTransitionTime = formatTime(this.#call.process.wallTime);
    const status = isReady ? "True" : "False";
    const said = {
      type: "Ready",
      status,
      reason,
      lastTransitionTime,
      observedGeneration: metadata.generation,
    };
    return message === undefined ? said : { ...said, message };
  }

  /** Ensures that a certificate exists, matches the spec and is not due for renewal. */
  *#issue(wanted: Certificate): Task<Micros | void> {
    if (!isComplete(wanted)) return;
    const { metadata, spec, status = {} } = wanted;
    const known = yield* getObject(this.#client, secrets, metadata.namespace, spec.secretName);
    const ready = findCondition(status.conditions, "Ready");
    const isNew = ready?.status === "True" && ready.observedGeneration === metadata.generation;
    const left = parseTime(status.renewalTime ?? "") - this.#call.process.wallTime;
    if (known && isNew && left > 0) return left;
    const def = ISSUERS.find(({ kind }) => kind === (spec.issuerRef.kind ?? "Issuer"));
    const home = def?.namespaced ? metadata.namespace : undefined;
    const issuer = def && (yield* getObject(this.#client, def, home, spec.issuerRef.name));
    const [signer] = issuer ? yield* this.#signerOf(issuer) : [];
    if (signer === undefined) {
      const why = "Issuing certificate as Secret does not exist";
      const conditions = setCondition(status.conditions, this.#ready(wanted, false, "DoesNotExist", why));
      return yield* this.#updateStatus(CERTIFICATES, wanted, { conditions });
    }
    const revision = (status.revision ?? 0) + 1;
    const from = EPOCH_SECONDS + Math.floor(this.#call.process.wallTime / SECOND);
    const lasts = spec.duration === undefined ? QUARTER : Math.max(HOUR, secondsIn(spec.duration));
    const data = secretData(wanted, signer, `${metadata.uid} ${revision}`, from, from + lasts);
    const { labels, annotations } = spec.secretTemplate ?? {};
    const about = {
      "cert-manager.io/certificate-name": metadata.name,
      "cert-manager.io/common-name": spec.commonName ?? "",
      "cert-manager.io/alt-names": (spec.dnsNames ?? []).join(","),
      "cert-manager.io/ip-sans": (spec.ipAddresses ?? []).join(","),
      "cert-manager.io/issuer-name": spec.issuerRef.name,
      "cert-manager.io/issuer-kind": spec.issuerRef.kind ?? "Issuer",
      "cert-manager.io/issuer-group": CUSTOM.group,
    };
    const secret = {
      apiVersion: "v1",
      kind: "Secret",
      metadata: {
        name: spec.secretName,
        namespace: metadata.namespace ?? "",
        labels: { ...labels, "controller.cert-manager.io/fao": "true" },
        annotations: { ...annotations, ...about },
      },
      type: "kubernetes.io/tls",
      data,
    };
    if (known) yield* patchObject(this.#client, secrets, known, secret);
    else orRetry(yield* this.#client.create(secrets, metadata.namespace, secret));
    const message = "Certificate is up to date and has not expired";
    const at = (seconds: number): string => formatTime((seconds - EPOCH_SECONDS) * SECOND);
    yield* this.#updateStatus(CERTIFICATES, wanted, {
      conditions: setCondition(status.conditions, this.#ready(wanted, true, "Ready", message)),
      notBefore: at(from),
      notAfter: at(from + lasts),
      renewalTime: at(from + renewedAfter(spec, lasts)),
      revision,
    });
    this.#recorder.event(wanted, "Normal", "Issuing", "The certificate has been successfully issued");
  }
}

/** Builds the data of the certificate's Secret. */
function secretData(
  { spec }: Wanted,
  { authority }: NonNullable<Signer>,
  seed: string,
  notBefore: number,
  notAfter: number,
): Record<string, string> {
  const { algorithm, size = algorithm === "ECDSA" ? 256 : 2048 } = spec.privateKey ?? {};
  const key = newKey(own(KEYS, String(size)) ?? "rsa:2048", seed);
  const by = authority === undefined ? undefined : readCertificate(authority);
  const subject = subjectOf(spec);
  const usages = spec.usages ?? ["digital signature", "key encipherment"];
  const certificate = writeCertificate(
    {
      serial: serialOf(key.publicKey),
      issuer: by?.subject ?? subject,
      subject,
      notBefore,
      notAfter,
      publicKey: key.publicKey,
      isAuthority: spec.isCA === true,
      usages: spec.isCA === true ? [...usages, "cert sign"] : usages,
      names: {
        dns: spec.dnsNames ?? [],
        ips: spec.ipAddresses ?? [],
        emails: spec.emailAddresses ?? [],
        uris: spec.uris ?? [],
      },
    },
    by?.publicKey ?? key.publicKey,
  );
  return {
    "ca.crt": encodeBase64(authority ?? certificate),
    "tls.crt": encodeBase64(certificate),
    "tls.key": encodeBase64(keyText(key)),
  };
}

/** The certificate authorities that kubeadm creates, and the certificates they issue. */
import { writeCertificate } from "./certificate";
import type { Bytes } from "./der";
import { keyText, newKey, type PrivateKey } from "./keys";
import { NO_NAMES, type AltNames, type Subject } from "./names";

/** A certificate authority. */
export interface Authority {
  readonly name: string;
  readonly key: PrivateKey;
  readonly subject: Subject;
  /** The CA certificate in PEM format. */
  readonly certificate: string;
}

/** The Unix time of the virtual epoch, when clusters are created. */
export const EPOCH_SECONDS = 20_454 * 86_400;
export const YEAR = 365 * 86_400;
/** Seconds by which certificates are backdated, to tolerate clock skew. */
export const BACKDATE = 300;

export function makeAuthority(name: string): Authority {
  const key = newKey("rsa:2048", name);
  const subject: Subject = [["CN", name]];
  const certificate = writeCertificate(
    {
      serial: "01",
      issuer: subject,
      subject,
      notBefore: EPOCH_SECONDS,
      notAfter: EPOCH_SECONDS + 10 * YEAR,
      publicKey: key.publicKey,
      isAuthority: true,
      usages: ["digital signature", "key encipherment", "cert sign"],
      names: NO_NAMES,
    },
    key.publicKey,
  );
  return { name, key, subject, certificate };
}

/** The cluster CA, which signs the API server certificates. */
export const KUBERNETES = makeAuthority("kubernetes");
export const ETCD = makeAuthority("etcd-ca");
export const CLUSTER_CA = KUBERNETES.certificate;

/** A PEM key and certificate. */
interface Issued {
  readonly certificate: string;
  readonly key: string;
}

/** Caches issued certificates per CA. Encoding is slow, and all clusters use the same ones. */
const issued = new WeakMap<Authority, Map<string, Issued>>();

/** Issues a key and certificate, valid for `seconds` (default one year) from `since` (default cluster creation). */
export function issue(
  authority: Authority,
  subject: Subject,
  usages: readonly string[] = ["client auth"],
  names: AltNames = NO_NAMES,
  since = EPOCH_SECONDS,
  seconds = YEAR,
): Issued {
  const what = JSON.stringify([subject, usages, names, since, seconds]);
  const known = issued.get(authority) ?? new Map<string, Issued>();
  const made = known.get(what) ?? write(authority, subject, usages, names, [since, since + seconds]);
  issued.set(authority, known.set(what, made));
  return made;
}

function write(
  { key: { publicKey: signer }, subject: issuer }: Authority,
  subject: Subject,
  usages: readonly string[],
  names: AltNames,
  [since, notAfter]: readonly [number, number],
): Issued {
  const holder = subject.map(([, value]) => value).join("/");
  const key = newKey("rsa:2048", since === EPOCH_SECONDS ? holder : `${holder} ${since}`);
  const certificate = writeCertificate(
    {
      serial: serialOf(key.publicKey),
      issuer,
      subject,
      notBefore: since - BACKDATE,
      notAfter,
      publicKey: key.publicKey,
      isAuthority: false,
      usages: ["digital signature", "key encipherment", ...usages],
      names,
    },
    signer,
  );
  return { certificate, key: keyText(key) };
}

/** Derives a serial number from eight bytes of the public key, which is unique within a cluster. */
export function serialOf(publicKey: Bytes): string {
  return publicKey
    .slice(40, 48)
    .map((byte, i) => (i === 0 ? (byte & 127) | 1 : byte).toString(16).padStart(2, "0"))
    .join("");
}

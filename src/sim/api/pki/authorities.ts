/** The certificate authorities that kubeadm creates, and the certificates they issue. */
import { writeCertificate } from "./certificate";
import type { Bytes } from "./der";
import { keyText, newKey, type PrivateKey } from "./keys";
import { NO_NAMES, type AltNames, type Subject } from "./names";

/** Whose certificates the others are signed by. */
export interface Authority {
  readonly name: string;
  readonly key: PrivateKey;
  readonly subject: Subject;
  /** Its own certificate, as text. */
  readonly certificate: string;
}

/** Seconds from 1970 to the beginning of virtual time, when clusters are made. */
export const EPOCH_SECONDS = 20_454 * 86_400;
export const YEAR = 365 * 86_400;
/** A certificate begins so many seconds before it is made, for clocks that are a little behind. */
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

/** The cluster's own: who trusts it trusts the API servers. */
export const KUBERNETES = makeAuthority("kubernetes");
export const ETCD = makeAuthority("etcd-ca");
export const CLUSTER_CA = KUBERNETES.certificate;

/** A key and its certificate, as texts. */
interface Issued {
  readonly certificate: string;
  readonly key: string;
}

/** By who has signed them, for as long as it is there. Clusters have the same ones, and to write one takes a while. */
const issued = new WeakMap<Authority, Map<string, Issued>>();

/** A key and its certificate: good for a year or so many `seconds`, `since` the cluster was made or later. */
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

/** Eight bytes of the key: no two certificates of a cluster are for one. */
export function serialOf(publicKey: Bytes): string {
  return publicKey
    .slice(40, 48)
    .map((byte, i) => (i === 0 ? (byte & 127) | 1 : byte).toString(16).padStart(2, "0"))
    .join("");
}

/** Builds proxies' server certificates from PEM text. */
import {
  decodeBase64,
  EPOCH_SECONDS,
  isSignedBy,
  newKey,
  NO_NAMES,
  readCertificate,
  subjectText,
  writeCertificate,
  type Secret,
  type ServerCertificate,
  type Subject,
} from "./api";
import { resolvePath } from "./shared";
import type { Files } from "./shell";

const ONE = /-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----/g;
const YEAR = 365 * 86_400;

/** Returns undefined if the text contains no certificate. */
export function certificateFrom(text: string): ServerCertificate | undefined {
  const read = readCertificate(text);
  if (read === undefined) return undefined;
  const { dns, ips } = read.names;
  // The common name is used only if there are no SANs.
  const common = read.subject.filter(([type]) => type === "CN").map(([, value]) => value);
  return {
    issuer: text,
    // Certificates from real tools may have been issued after the start of virtual time.
    notBefore: Math.min(read.notBefore, EPOCH_SECONDS),
    notAfter: read.notAfter,
    text: () => text,
    names: (dns.length + ips.length > 0 ? [...dns, ...ips] : common).map((name) => name.toLowerCase()),
    subject: subjectText(read.subject),
    issuedBy: subjectText(read.issuer),
    isTrustedBy: (authorities) =>
      (authorities.match(ONE) ?? []).some((authority) => {
        const signer = readCertificate(authority);
        return signer !== undefined && isSignedBy(text, signer.publicKey);
      }),
  };
}

/** Loads a certificate and its key from files, or returns Go's error message. */
export function keyPairAt(
  files: Files,
  certificate: string,
  key: string,
  cwd = "/",
): ServerCertificate | string {
  const [text, secret] = [certificate, key].map((path) => files.read(resolvePath(cwd, path)));
  if (text === undefined || secret === undefined)
    return `open ${text === undefined ? certificate : key}: no such file or directory`;
  return certificateFrom(text) ?? "tls: failed to find any PEM data in certificate input";
}

const known = new WeakMap<Secret, { readonly certificate: ServerCertificate | undefined }>();

/** The certificate in a `kubernetes.io/tls` Secret, or undefined if it is missing or invalid. */
export function certificateIn(secret: Secret): ServerCertificate | undefined {
  let found = known.get(secret);
  if (found === undefined) {
    found = { certificate: certificateFrom(decodeBase64(secret.data?.["tls.crt"] ?? "") ?? "") };
    known.set(secret, found);
  }
  return found.certificate;
}

/** Generates a self-signed certificate. */
export function selfSigned(subject: Subject, names: readonly string[], seed: string): ServerCertificate {
  const { publicKey } = newKey("rsa:2048", seed);
  const text = writeCertificate(
    {
      serial: "01",
      issuer: subject,
      subject,
      notBefore: EPOCH_SECONDS,
      notAfter: EPOCH_SECONDS + YEAR,
      publicKey,
      isAuthority: false,
      usages: ["digital signature", "key encipherment", "server auth"],
      names: { ...NO_NAMES, dns: names },
    },
    publicKey,
  );
  return certificateFrom(text) as ServerCertificate;
}

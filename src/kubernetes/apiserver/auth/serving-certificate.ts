/** The API server's serving certificate, read once at startup. */
import { CLUSTER_CA } from "../../../shared/pki/authorities";
import { FIRST_YEAR, fromUnix, readValidity } from "../../../shared/pki/validity";
import type { ServerCertificate } from "../../../shared/http/http";
import type { Server } from "../server";

export const SERVING_CERTIFICATE = "/etc/kubernetes/pki/apiserver.crt";

const SERVICE_NAMES = [
  "kubernetes",
  "kubernetes.default",
  "kubernetes.default.svc",
  "kubernetes.default.svc.cluster.local",
];

/** Builds the certificate with the SANs that pods and users connect to, and the validity period of the file. */
export function loadServingCertificate(
  { process, services, commandLine }: Server,
  moreNames: readonly string[] = [],
  refusesOldTls = false,
): ServerCertificate {
  const { host, kernel } = process;
  const path = commandLine?.flag("tls-cert-file") ?? SERVING_CERTIFICATE;
  const file = host.disk.read(path) ?? commandLine?.read(path);
  const text = typeof file === "string" ? file : undefined;
  const validity = readValidity(text ?? "");
  const { notAfter } = validity ?? FIRST_YEAR;
  const left = fromUnix(notAfter) - kernel.now;
  const note = (hasEnded: boolean): void => kernel.faults.note("certificate-expired", host.name, hasEnded);
  note(left < 0);
  // Skip the timer for the default one-year expiry, which no session reaches.
  if (left >= 0 && notAfter < FIRST_YEAR.notAfter) process.after(left, note, true);
  return {
    ...validity,
    issuer: CLUSTER_CA,
    text: () => text,
    refusesOldTls,
    names: [host.name, ...SERVICE_NAMES, services.first, process.ip, ...moreNames],
  };
}

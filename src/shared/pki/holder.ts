import { decodeBase64 } from "../encoding/base64";
import type { ClientCertificate } from "../http/http";
import { ETCD, KUBERNETES } from "./authorities";
import { isSignedBy, readCertificate } from "./read-certificate";

/**
 * The identity in a client certificate, from PEM or base64-encoded PEM as in a kubeconfig. The server decides
 * whether to trust it.
 */
export function holderOf(data: string): ClientCertificate | undefined {
  const text = data.includes("-----BEGIN") ? data : (decodeBase64(data.replaceAll(/\s/g, "")) ?? "");
  const certificate = readCertificate(text);
  if (certificate === undefined) return undefined;
  const { subject, notBefore, notAfter } = certificate;
  const values = (wanted: string): string[] =>
    subject.filter(([type]) => type === wanted).map(([, value]) => value);
  const signer = [KUBERNETES, ETCD].find(({ key }) => isSignedBy(text, key.publicKey));
  return {
    commonName: values("CN").at(-1) ?? "",
    organizations: values("O"),
    authority: signer?.name ?? "",
    notBefore,
    notAfter,
  };
}

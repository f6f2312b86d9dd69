/**
 * etcd client certificates. A member trusts only etcd's own CA, and any certificate from it grants full access.
 * Models kubeadm: etcd with --client-cert-auth and a separate CA.
 */
import type { EtcdError } from "../records";

export interface EtcdCertificate {
  readonly authority: "etcd-ca";
  readonly commonName: string;
}

/** The client certificates of kube-apiserver and of a member. */
export const APISERVER_CERTIFICATE: EtcdCertificate = {
  authority: "etcd-ca",
  commonName: "kube-apiserver-etcd-client",
};
export const MEMBER_CERTIFICATE: EtcdCertificate = { authority: "etcd-ca", commonName: "etcd-member" };

export function isEtcdCertificate(identity: unknown): boolean {
  return (identity as Partial<EtcdCertificate> | undefined)?.authority === "etcd-ca";
}

/** The error for a missing or untrusted client certificate. */
export const ERR_CERTIFICATE: EtcdError = {
  code: "Unavailable",
  message: 'connection error: desc = "error reading server preface: remote error: tls: certificate required"',
};

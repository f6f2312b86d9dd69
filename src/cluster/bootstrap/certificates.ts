/** The files of kubeadm's public key infrastructure, and the kubeconfig that holds the administrator's certificate. */
import { encodeBase64 } from "../../shared/encoding/base64";
import {
  CLUSTER_CA,
  ETCD,
  issue,
  KUBERNETES,
  makeAuthority,
  type Authority,
} from "../../shared/pki/authorities";
import { keyText, newKey, type PrivateKey } from "../../shared/pki/keys";
import { NO_NAMES } from "../../shared/pki/names";
import { pemText } from "../../shared/pki/pem";
import { ETCD_PKI } from "./manifests";
import { ADDRESSES, API } from "../topology";

export const PKI = "/etc/kubernetes/pki";
export const ADMIN_CONF = "/etc/kubernetes/admin.conf";

export const serviceAccountKey = (): PrivateKey => newKey("rsa:2048", "sa");

/** The contents of `sa.key` and `sa.pub` in a new cluster. */
export const SERVICE_ACCOUNT_FILES = {
  key: { asText: (): string => keyText(serviceAccountKey()) },
  pub: { asText: (): string => pemText("PUBLIC KEY", serviceAccountKey().publicKey) },
};

type Write = (path: string, text: string) => void;

/** Writes `NAME.crt` and `NAME.key`. */
export function writePair(write: Write, name: string, pair: { certificate: string; key: string }): void {
  write(`${name}.crt`, pair.certificate);
  write(`${name}.key`, pair.key);
}

export const writeAuthority = (write: Write, name: string, { certificate, key }: Authority): void =>
  writePair(write, name, { certificate, key: keyText(key) });

/** Writes the etcd CA and client certificate, under kubeadm's file names. */
export function writeEtcdClient(write: Write): void {
  write(`${ETCD_PKI}/ca.crt`, ETCD.certificate);
  const holder = "kube-etcd-healthcheck-client";
  writePair(write, `${ETCD_PKI}/healthcheck-client`, issue(ETCD, [["CN", holder]]));
}

/** Writes a master's CAs and serving certificates. `apiAddress` is the IP of the `kubernetes` Service. */
export function writeMasterCertificates(
  write: Write,
  { name, ip }: { readonly name: string; readonly ip: string },
  apiAddress: string,
): void {
  const names = { ...NO_NAMES, dns: [name, "localhost"], ips: [ip, "127.0.0.1"] };
  writeAuthority(write, `${PKI}/ca`, KUBERNETES);
  const dns = [
    "kubernetes",
    "kubernetes.default",
    "kubernetes.default.svc",
    "kubernetes.default.svc.cluster.local",
  ];
  const forApi = { ...NO_NAMES, dns: [name, ...dns], ips: [apiAddress, ip, ADDRESSES.loadBalancer] };
  writePair(
    write,
    `${PKI}/apiserver`,
    issue(KUBERNETES, [["CN", "kube-apiserver"]], ["server auth"], forApi),
  );
  writeAuthority(write, `${ETCD_PKI}/ca`, ETCD);
  writePair(write, `${ETCD_PKI}/server`, issue(ETCD, [["CN", name]], ["server auth", "client auth"], names));
}

/** Writes the credentials that the simulation does not normally read. Each is generated when its file is read. */
export function writeLazyCredentials(
  write: (path: string, content: { asText(): string }) => void,
  { name, ip }: { readonly name: string; readonly ip: string },
): void {
  const frontProxy = (): Authority => (frontProxyCa ??= makeAuthority("front-proxy-ca"));
  const both = (path: string, pair: () => { certificate: string; key: string }): void => {
    write(`${PKI}/${path}.crt`, { asText: () => pair().certificate });
    write(`${PKI}/${path}.key`, { asText: () => pair().key });
  };
  const names = { ...NO_NAMES, dns: [name, "localhost"], ips: [ip, "127.0.0.1"] };
  both("apiserver-kubelet-client", () =>
    issue(KUBERNETES, [
      ["O", "kubeadm:cluster-admins"],
      ["CN", "kube-apiserver-kubelet-client"],
    ]),
  );
  both("apiserver-etcd-client", () => issue(ETCD, [["CN", "kube-apiserver-etcd-client"]]));
  both("etcd/peer", () => issue(ETCD, [["CN", name]], ["server auth", "client auth"], names));
  both("front-proxy-ca", () => ({ certificate: frontProxy().certificate, key: keyText(frontProxy().key) }));
  both("front-proxy-client", () => issue(frontProxy(), [["CN", "front-proxy-client"]]));
  write(`${PKI}/sa.key`, SERVICE_ACCOUNT_FILES.key);
  write(`${PKI}/sa.pub`, SERVICE_ACCOUNT_FILES.pub);
  const local = `${ip}:${ADDRESSES.apiPort}`;
  for (const [file, user, api] of [
    ["controller-manager", "system:kube-controller-manager", local],
    ["scheduler", "system:kube-scheduler", local],
    ["super-admin", "kubernetes-super-admin", API],
  ] as const)
    write(`/etc/kubernetes/${file}.conf`, { asText: () => kubeconfig(user, api) });
}

let frontProxyCa: Authority | undefined;

/** Returns a kubeconfig with the API address and a client certificate for `user`, issued at Unix time `since`. */
export function kubeconfig(user = "kubernetes-admin", api: string = API, since?: number): string {
  const data = (text: string): string => encodeBase64(text);
  const groups = user.startsWith("system:") ? [] : ([["O", "system:masters"]] as const);
  const admin = issue(KUBERNETES, [...groups, ["CN", user]], undefined, undefined, since);
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${data(CLUSTER_CA)}
    server: https://${api}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
    client-certificate-data: ${data(admin.certificate)}
    client-key-data: ${data(admin.key)}
`;
}

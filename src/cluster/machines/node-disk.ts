/** Provisions a node's disk with the kubeadm files and programs that a logged-in user may look for. */
import { CNI_PLUGINS, programText } from "../../shared/programs/program-text";
import { CLUSTER_CA, issue, KUBERNETES } from "../../shared/pki/authorities";
import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import type { Host } from "../../machine/kernel/host";
import { KUBELET_PAIR } from "../../kubernetes/node/kubelet/launch";
import { furnishUsr, MACHINE_FILES, machineFile } from "../../tools/terminal/files";
import { RUNTIME_FOLDER } from "../../machine/kernel/disk-space";
import { ReleasedFile } from "../../machine/userland/filesystem/files";
import type { Machine } from "../../tools/terminal/machine-system";
import { MANIFEST_DIRECTORY } from "../../shared/contracts/start-stop";
import { ADDRESSES } from "../topology";
import {
  ADMIN_CONF,
  kubeconfig,
  PKI,
  writeEtcdClient,
  writeMasterCertificates,
  writeLazyCredentials,
} from "../bootstrap/certificates";
import { lacksTool } from "../../machine/world";

const PLUGINS = CNI_PLUGINS.map(
  (name) => [`/opt/cni/bin/${name}`, new ReleasedFile(() => programText(name, "v1.8.0"))] as const,
);

/** True if the program is not preinstalled on this machine and the user has not installed it. */
const isNotInstalled = (host: Host, name: string): boolean =>
  (lacksTool(host, name) || (host.kind !== "master" && MASTER_ONLY_TOOLS.has(name))) &&
  host.disk.read(`/usr/local/bin/${name}`) === undefined;
export const machineOf = (host: Host): Machine => ({
  host,
  variables: {},
  has: (name) => !isNotInstalled(host, name),
});
const FOLDERS =
  "/etc/systemd/system /home /mnt /root /srv /tmp /usr/local/bin /usr/local/sbin /var/tmp".split(" ");
/** Tools that are installed only on masters, where lab exercises use them. */
const MASTER_ONLY_TOOLS: ReadonlySet<string> = new Set(["etcdctl", "etcdutl"]);

/** Generates a kubelet's client certificate and key, on demand. */
export function kubeletPair(name: string): string {
  const subject = [
    ["O", "system:nodes"],
    ["CN", `system:node:${name}`],
  ] as const;
  const { certificate, key } = issue(KUBERNETES, subject);
  return certificate + key;
}

/** Writes a node's files before its first boot. */
export function provisionNode(
  host: Host,
  masters: readonly { readonly name: string; readonly ip: string }[],
  apiAddress: string,
): Machine {
  const { disk, installed } = host;
  installed.set("kubelet", KUBERNETES_VERSION);
  installed.set("kubeadm", KUBERNETES_VERSION);
  installed.set("kubectl", KUBERNETES_VERSION);
  for (const name of installed.keys())
    disk.provision(`/usr/bin/${name}`, new ReleasedFile(() => programText(name, installed.get(name) ?? "")));
  furnishUsr(host);
  for (const [path, file] of PLUGINS) disk.provision(path, file);
  const isMaster = host.kind === "master";
  const known = isMaster ? masters : [host, ...masters];
  const hosts = known.map(({ name, ip }) => `${ip}\t${name}\n`).join("");
  disk.provision("/etc/hosts", `127.0.0.1\tlocalhost\n${hosts}`);
  disk.provision(KUBELET_PAIR, { asText: () => kubeletPair(host.name) });
  const api = `${isMaster ? host.ip : ADDRESSES.loadBalancer}:${ADDRESSES.apiPort}`;
  for (const path of MACHINE_FILES)
    disk.provision(path, { asText: () => machineFile.get()(path, host, api) });
  for (const folder of [MANIFEST_DIRECTORY, RUNTIME_FOLDER, ...FOLDERS]) disk.provision(`${folder}/`, "");
  if (!isMaster) {
    disk.provision(`${PKI}/ca.crt`, CLUSTER_CA);
    return machineOf(host);
  }
  const admin = kubeconfig();
  for (const path of [ADMIN_CONF, "/root/.kube/config"]) disk.provision(path, admin);
  const write = (path: string, text: string): void => disk.provision(path, text);
  writeMasterCertificates(write, host, apiAddress);
  writeEtcdClient(write);
  writeLazyCredentials((path, content) => disk.provision(path, content), host);
  return machineOf(host);
}

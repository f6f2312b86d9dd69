/** `kubeadm init phase certs apiserver`: regenerates missing certificates. */
import { at, textsIn } from "../../../../shared/data/record";
import { ETCD, issue, KUBERNETES, makeAuthority, type Authority } from "../../../../shared/pki/authorities";
import { NO_NAMES, type AltNames } from "../../../../shared/pki/names";
import { unixTime } from "../../../../machine/userland/text/dates";
import type { Task } from "../../../../machine/kernel/task";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { PKI } from "./certs";
import { readKubeadmConfig } from "./cluster-configuration";
import { MANIFESTS } from "./upgrade";

interface Kind {
  readonly file: string;
  readonly signer: () => Authority;
  readonly subject: Parameters<typeof issue>[1];
  readonly names?: (io: ShellIo) => AltNames;
}

const SERVICE = ["kubernetes", "kubernetes.default", "kubernetes.default.svc"];

/** Returns the first IP of the Service CIDR, which belongs to the `kubernetes` Service. */
function firstService(io: ShellIo): string {
  const text = io.files.read(`${MANIFESTS}/kube-apiserver.yaml`) ?? "";
  const [, net = "10.96.0", last = "0"] =
    /--service-cluster-ip-range=(\d+\.\d+\.\d+)\.(\d+)/.exec(text) ?? [];
  return `${net}.${Number(last) + 1}`;
}

const ofMachine = ({ process: { host } }: ShellIo): AltNames => ({
  ...NO_NAMES,
  dns: [host.name, "localhost"],
  ips: [host.ip, "127.0.0.1"],
});

const KINDS: Readonly<Record<string, Kind>> = {
  apiserver: {
    file: "apiserver",
    signer: () => KUBERNETES,
    subject: [["CN", "kube-apiserver"]],
    names(io) {
      const conf = io.files.read("/etc/kubernetes/admin.conf") ?? "";
      const server = /server: https:\/\/([\d.]+)/.exec(conf)?.[1];
      const { host } = io.process;
      const more =
        /--apiserver-cert-extra-sans[= ](\S+)/.exec(io.args.join(" "))?.[1]?.split(",") ??
        textsIn(at(readKubeadmConfig(io), "apiServer.certSANs"));
      const ips = more.filter((name) => /^[\d.]+$/.test(name));
      return {
        ...NO_NAMES,
        dns: [
          host.name,
          ...SERVICE,
          "kubernetes.default.svc.cluster.local",
          ...more.filter((name) => !ips.includes(name)),
        ],
        ips: [...new Set([firstService(io), host.ip, ...(server === undefined ? [] : [server]), ...ips])],
      };
    },
  },
  "apiserver-kubelet-client": {
    file: "apiserver-kubelet-client",
    signer: () => KUBERNETES,
    subject: [
      ["O", "kubeadm:cluster-admins"],
      ["CN", "kube-apiserver-kubelet-client"],
    ],
  },
  "front-proxy-client": {
    file: "front-proxy-client",
    signer: () => makeAuthority("front-proxy-ca"),
    subject: [["CN", "front-proxy-client"]],
  },
  "etcd-server": { file: "etcd/server", signer: () => ETCD, subject: [["CN", "etcd"]], names: ofMachine },
  "etcd-peer": { file: "etcd/peer", signer: () => ETCD, subject: [["CN", "etcd"]], names: ofMachine },
  "etcd-healthcheck-client": {
    file: "etcd/healthcheck-client",
    signer: () => ETCD,
    subject: [["CN", "kube-etcd-healthcheck-client"]],
  },
  "apiserver-etcd-client": {
    file: "apiserver-etcd-client",
    signer: () => ETCD,
    subject: [["CN", "kube-apiserver-etcd-client"]],
  },
};

export function* makeCertificates(io: ShellIo): Task<number> {
  const wanted = io.args.find((arg) => arg === "all" || Object.hasOwn(KINDS, arg));
  const chosen = Object.entries(KINDS).filter(([name]) => wanted === "all" || wanted === name);
  if (chosen.length === 0)
    return io.printError(`Here: kubeadm init phase certs all, ${Object.keys(KINDS).join(", ")}`);
  for (const [name, { file, signer, subject, names }] of chosen) {
    const path = `${PKI}/${file}`;
    const label = name.startsWith("etcd-") ? file : name;
    if (io.files.read(`${path}.crt`) !== undefined && io.files.read(`${path}.key`) !== undefined) {
      io.out(`[certs] Using existing ${label} certificate and key on disk\n`);
      continue;
    }
    const known = names?.(io);
    const usages =
      known === undefined
        ? ["client auth"]
        : ["server auth", ...(name === "apiserver" ? [] : ["client auth"])];
    const { certificate, key } = issue(
      signer(),
      subject,
      usages,
      known,
      Math.floor(unixTime(io.process.wallTime)),
    );
    io.files.write(`${path}.crt`, certificate);
    io.files.write(`${path}.key`, key);
    io.out(`[certs] Generating ${JSON.stringify(label)} certificate and key\n`);
    if (known === undefined) continue;
    const [dns, ips] = [known.dns.join(" "), known.ips.join(" ")];
    io.out(`[certs] ${label} serving cert is signed for DNS names [${dns}] and IPs [${ips}]\n`);
  }
  return 0;
}

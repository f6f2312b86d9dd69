/** `kubeadm certs`: checks expiration of control plane certificates and renews them. */
import { KLOG_FLAGS, tryGoFlags } from "../../../../shared/programs/go-flags";
import { resolvePath } from "../../../../shared/text/path";
import { textIn } from "../../../../shared/data/record";
import { formatTime } from "../../../../shared/time/time";
import { MONTH_NAMES } from "../../../../shared/time/civil";
import { decodeBase64, encodeBase64 } from "../../../../shared/encoding/base64";
import {
  ETCD,
  EPOCH_SECONDS,
  issue,
  KUBERNETES,
  makeAuthority,
  YEAR,
} from "../../../../shared/pki/authorities";
import type { Certificate } from "../../../../shared/pki/certificate";
import { keyText, newKey } from "../../../../shared/pki/keys";
import { requestText } from "../../../../shared/pki/request";
import { readCertificate } from "../../../../shared/pki/read-certificate";
import type { Task } from "../../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../../machine/kernel/time";
import { durationOrProblem } from "../../../kubectl/cli/duration";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { notSimulated } from "../../../../machine/userland/tools/inputs";
import { readKubeadmConfig } from "./cluster-configuration";

export const PKI = "/etc/kubernetes/pki";
const CONFIGS = "/etc/kubernetes";

/** The path and description of each certificate, keyed by its kubeadm name. */
const FILES: Readonly<Record<string, readonly [path: string, about: string]>> = {
  "admin.conf": [
    `${CONFIGS}/admin.conf`,
    "embedded in the kubeconfig file for the admin to use and for kubeadm itself",
  ],
  apiserver: [`${PKI}/apiserver.crt`, "for serving the Kubernetes API"],
  "apiserver-etcd-client": [`${PKI}/apiserver-etcd-client.crt`, "the apiserver uses to access etcd"],
  "apiserver-kubelet-client": [
    `${PKI}/apiserver-kubelet-client.crt`,
    "for the API server to connect to kubelet",
  ],
  "controller-manager.conf": [
    `${CONFIGS}/controller-manager.conf`,
    "embedded in the kubeconfig file for the controller manager to use",
  ],
  "etcd-healthcheck-client": [
    `${PKI}/etcd/healthcheck-client.crt`,
    "for liveness probes to healthcheck etcd",
  ],
  "etcd-peer": [`${PKI}/etcd/peer.crt`, "for etcd nodes to communicate with each other"],
  "etcd-server": [`${PKI}/etcd/server.crt`, "for serving etcd"],
  "front-proxy-client": [`${PKI}/front-proxy-client.crt`, "for the front proxy client"],
  "scheduler.conf": [
    `${CONFIGS}/scheduler.conf`,
    "embedded in the kubeconfig file for the scheduler manager to use",
  ],
  "super-admin.conf": [`${CONFIGS}/super-admin.conf`, "embedded in the kubeconfig file for the super-admin"],
};
const AUTHORITIES: Readonly<Record<string, readonly [path: string]>> = {
  ca: [`${PKI}/ca.crt`],
  "etcd-ca": [`${PKI}/etcd/ca.crt`],
  "front-proxy-ca": [`${PKI}/front-proxy-ca.crt`],
};
const FRONT_PROXY = "front-proxy-ca";

const IN_CONF = /client-certificate-data: (\S+)/;
const isConf = (path: string): boolean => path.endsWith(".conf");

function read(io: ShellIo, path: string): Certificate | undefined {
  const text = io.files.read(path) ?? "";
  return readCertificate(isConf(path) ? (decodeBase64(IN_CONF.exec(text)?.[1] ?? "") ?? "") : text);
}

/** Returns the name of the issuing CA. */
function signerOf({ issuer }: Certificate): "ca" | "etcd-ca" | "front-proxy-ca" {
  const name = issuer.at(-1)?.[1];
  return name === "etcd-ca" || name === FRONT_PROXY ? name : "ca";
}

const nowOf = ({ process }: ShellIo): number => EPOCH_SECONDS + Math.floor(process.wallTime / SECOND);
const UNITS = { y: YEAR, d: 86_400, h: 3600, m: 60 };

/** Formats a duration like apimachinery's `ShortHumanDuration`. */
function residualTime(seconds: number): string {
  if (seconds <= -2) return "<invalid>";
  const [unit, size] = Object.entries(UNITS).find(([, one]) => seconds >= one) ?? ["s", 1];
  return `${Math.max(0, Math.floor(seconds / size))}${unit}`;
}

/** Resolves a path against `--cert-dir` or the `--config` file. */
function located(io: ShellIo, path: string): string {
  const folder =
    /--cert-dir[= ](\S+)/.exec(io.args.join(" "))?.[1] ?? textIn(readKubeadmConfig(io), "certificatesDir");
  return folder && !isConf(path) ? resolvePath(io.cwd, folder + path.slice(PKI.length)) : path;
}

/** Formats the expiry date and residual time: `Jan 01, 2027 00:00 UTC` and `364d`. */
function until(io: ShellIo, { notAfter }: Certificate): string {
  const [, year, month, day, time] =
    /^(\d+)-(\d+)-(\d+)T(\d+:\d+)/.exec(formatTime((notAfter - EPOCH_SECONDS) * SECOND)) ?? [];
  const shown = residualTime(notAfter - EPOCH_SECONDS - io.process.wallTime / SECOND);
  return `${MONTH_NAMES[Number(month) - 1]} ${day}, ${year} ${time} UTC   ${shown.padEnd(15)}`;
}

export function* checkExpiration(io: ShellIo): Task<number> {
  const rows = (files: Readonly<Record<string, readonly string[]>>, width: number, signer: boolean): void => {
    for (const [name, [path = ""]] of Object.entries(files)) {
      const found = read(io, located(io, path));
      const by = signer && found !== undefined ? signerOf(found).padEnd(24) : "";
      io.out(
        found === undefined ? `!MISSING! ${name}\n` : `${name.padEnd(width)}${until(io, found)} ${by}no\n`,
      );
    }
  };
  io.out(
    "CERTIFICATE                EXPIRES                  RESIDUAL TIME   CERTIFICATE AUTHORITY   EXTERNALLY MANAGED\n",
  );
  rows(FILES, 27, true);
  io.out("\nCERTIFICATE AUTHORITY   EXPIRES                  RESIDUAL TIME   EXTERNALLY MANAGED\n");
  rows(AUTHORITIES, 24, false);
  return 0;
}

/** @returns false if the machine has no such certificate */
export function renewCertificate(io: ShellIo, name: string, period: Micros = YEAR * SECOND): boolean {
  const path = located(io, FILES[name]?.[0] ?? "");
  const old = read(io, path);
  if (old === undefined) return false;
  const by = signerOf(old);
  const signer = by === "ca" ? KUBERNETES : by === "etcd-ca" ? ETCD : makeAuthority(by);
  const usages = old.usages.filter((usage) => usage.endsWith(" auth"));
  const { certificate, key } = issue(
    signer,
    old.subject,
    usages,
    old.names,
    nowOf(io),
    Math.floor(period / SECOND),
  );
  if (isConf(path))
    io.files.write(
      path,
      (io.files.read(path) ?? "")
        .replace(IN_CONF, `client-certificate-data: ${encodeBase64(certificate)}`)
        .replace(/client-key-data: \S+/, `client-key-data: ${encodeBase64(key)}`),
    );
  else {
    io.files.write(path, certificate);
    io.files.write(path.replace(/crt$/, "key"), key);
  }
  return true;
}

export function* renew(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, `cert-dir= config= kubeconfig= ${KLOG_FLAGS}`);
  if (flags.problem !== undefined) return io.printError(flags.problem);
  const [wanted = "", more] = flags.rest;
  if (more !== undefined)
    return io.printError(`unknown command "${more}" for "kubeadm certs renew ${wanted}"`);
  if (resolvePath(io.cwd, flags.value("cert-dir") ?? PKI) !== PKI)
    return notSimulated(io, "another --cert-dir");
  const config = flags.value("config");
  if (config !== undefined && !io.files.isFile(resolvePath(io.cwd, config)))
    return io.printError(
      `unable to read config from "${config}" : open ${config}: no such file or directory`,
    );
  const period = durationOrProblem(textIn(readKubeadmConfig(io), "certificateValidityPeriod") || "8760h");
  if (typeof period === "string") return io.printError(period);
  const chosen = Object.entries(FILES).filter(([name]) => wanted === "all" || wanted === name);
  if (chosen.length === 0)
    return io.printError(`Here: kubeadm certs renew all, ${Object.keys(FILES).join(", ")}`);
  for (const [name, [, about]] of chosen) {
    if (!renewCertificate(io, name, period)) return io.printError(`MISSING! certificate for ${name}`);
    io.out(`certificate ${about} renewed\n`);
  }
  io.out(
    "\nDone renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and " +
      "etcd, so that they can use the new certificates.\n",
  );
  return 0;
}

/** `kubeadm certs generate-csr`: generates keys and CSRs for signing by an external CA. */
export function* generateRequests(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, "kubeconfig-dir= cert-dir=");
  if (flags.problem !== undefined) return io.printError(flags.problem);
  const folders = { conf: flags.value("kubeconfig-dir") ?? CONFIGS, crt: flags.value("cert-dir") ?? PKI };
  for (const [name, [path]] of Object.entries(FILES)) {
    const old = read(io, path);
    if (old === undefined) return io.printError(`MISSING! certificate for ${name}`);
    const key = newKey("rsa:2048", `${name}/${nowOf(io)}`);
    const request = requestText(old, key);
    const file = isConf(path)
      ? resolvePath(io.cwd, `${folders.conf}/${name}`)
      : resolvePath(io.cwd, folders.crt + path.slice(PKI.length).replace(/\.crt$/, ""));
    io.files.write(`${file}.csr`, request);
    if (!isConf(path)) io.files.write(`${file}.key`, keyText(key));
  }
  return 0;
}

/** `kubeadm kubeconfig user`: generates a kubeconfig with a client certificate signed by the cluster CA. */
export function* userConfig(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, "client-name= org= config= validity-period= token= v,v=");
  if (flags.problem !== undefined) return io.printError(flags.problem);
  const name = flags.value("client-name");
  if (name === undefined) return io.printError('required flag(s) "client-name" not set');
  const groups = (flags.value("org") ?? "").split(",").filter((one) => one !== "");
  const subject = [...groups.map((group) => ["O", group] as const), ["CN", name] as const];
  const period = durationOrProblem(flags.value("validity-period") ?? "8760h");
  if (typeof period === "string")
    return io.printError(
      `invalid argument ${JSON.stringify(flags.value("validity-period"))} for "--validity-period" flag: ${period}`,
    );
  const seconds = Math.floor(period / SECOND);
  const { certificate, key } = issue(KUBERNETES, subject, ["client auth"], undefined, nowOf(io), seconds);
  const configuration = readKubeadmConfig(io);
  const cluster = textIn(configuration, "clusterName") || "kubernetes";
  const endpoint = textIn(configuration, "controlPlaneEndpoint");
  const token = flags.value("token");
  const server =
    endpoint === ""
      ? yield* io.output("kubectl config view -o jsonpath='{.clusters[0].cluster.server}'")
      : `https://${endpoint}${/:\d+$/.test(endpoint) ? "" : ":6443"}`;
  const proof =
    token === undefined
      ? `    client-certificate-data: ${encodeBase64(certificate)}\n    client-key-data: ${encodeBase64(key)}`
      : `    token: ${token}`;
  io.out(
    `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${encodeBase64(KUBERNETES.certificate)}
    server: ${server}
  name: ${cluster}
contexts:
- context:
    cluster: ${cluster}
    user: ${name}
  name: ${name}@${cluster}
current-context: ${name}@${cluster}
kind: Config
users:
- name: ${name}
  user:
${proof}
`,
  );
  return 0;
}

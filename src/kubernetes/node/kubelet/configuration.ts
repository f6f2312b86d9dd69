/** The `KubeletConfiguration` file, which a kubelet reads from disk at startup. */
import { compareText } from "../../../shared/text/compare";
import { isRecord, textsIn } from "../../../shared/data/record";
import { ok } from "../../../shared/result";
import { applyMergePatch } from "../../../shared/data/merge-patch";
import { isPortNumber } from "../../api/validation/names";
import type { Disk } from "../../../machine/kernel/disk";
import type { Process } from "../../../machine/kernel/process";
import { clusterDnsOf, clusterDomainOf } from "./containers/dns-config";
import { allCpus, cpusIn } from "../runtime/cri/cpu-state";
import { startCpuManager } from "./cpu-manager";
import { MAX_PODS } from "./defaults";
import type { KubeletOptions } from "./options";
import { flagged, reservedBy } from "./reserved";

export const CONFIG_FILE = "/var/lib/kubelet/config.yaml";
export const MANIFESTS = "/etc/kubernetes/manifests";
const AUTHORITY = "/etc/kubernetes/pki/ca.crt";

/** The configuration file equivalent to the options. */
export function configurationOf(options: KubeletOptions) {
  return {
    apiVersion: "kubelet.config.k8s.io/v1beta1",
    authentication: {
      anonymous: { enabled: false },
      webhook: { enabled: true },
      x509: { clientCAFile: AUTHORITY },
    },
    authorization: { mode: "Webhook" },
    clusterDNS: [clusterDnsOf(options)],
    clusterDomain: clusterDomainOf(options),
    kind: "KubeletConfiguration",
    maxPods: options.maxPods ?? MAX_PODS,
    rotateCertificates: true,
    staticPodPath: options.manifestDirectory ?? MANIFESTS,
  };
}

const textOr = (value: unknown, other: string): string => (typeof value === "string" ? value : other);

const isEnabled = (part: unknown): boolean => isRecord(part) && part["enabled"] === true;

/** Merges the `*.conf` files in `--config-dir` over the main file, in name order. */
function withDropIns(main: unknown, disk: Disk, { readYaml }: KubeletOptions): unknown {
  const folder = textOr(flagged(disk)["configDir"], "");
  const paths = folder === "" ? [] : disk.list(folder.replace(/\/?$/, "/"));
  return paths
    .filter((path) => path.endsWith(".conf"))
    .toSorted(compareText)
    .reduce((merged, path) => {
      const read = readYaml?.(textOr(disk.read(path), ""));
      return read?.ok === true ? applyMergePatch(merged, read.value ?? {}) : undefined;
    }, main);
}

/** Applies the configuration file to the options, or returns a startup error message. */
export function configured({ host }: Process, options: KubeletOptions): KubeletOptions | string {
  const { configFile: path, readYaml } = options;
  if (path === undefined) return options;
  const content = host.disk.read(path);
  const failed = `failed to load kubelet config file, path: ${path}, error: `;
  if (content === undefined) return `${failed}open ${path}: no such file or directory`;
  const read = typeof content === "string" ? readYaml?.(content) : ok(content);
  const value = read?.ok === true ? withDropIns(read.value, host.disk, options) : undefined;
  const found = isRecord(value) ? { ...value, ...flagged(host.disk) } : undefined;
  if (found?.["kind"] !== "KubeletConfiguration")
    return `${failed}failed to decode: Object 'Kind' is missing or no YAML`;
  const { authentication, authorization, clusterDNS, clusterDomain, maxPods, staticPodPath } = found;
  // 0 means the default port.
  const port = Number(found["port"] ?? 0);
  const [wrong] = port === 0 ? [] : isPortNumber(port);
  if (wrong !== undefined) return `invalid configuration: port (--port) ${port} ${wrong}`;
  const x509 = isRecord(authentication) ? authentication["x509"] : undefined;
  const authority = textOr(isRecord(x509) ? x509["clientCAFile"] : undefined, AUTHORITY);
  if (host.disk.read(authority) === undefined)
    return (
      `failed to construct kubelet dependencies: unable to load client CA file ${authority}: ` +
      `open ${authority}: no such file or directory`
    );
  const named = cpusIn(host, textOr(found["reservedSystemCPUs"], ""));
  const reserved = { ...reservedBy(found, host), ...(named.length > 0 && { cpuMilli: named.length * 1000 }) };
  const kept = named.length > 0 ? named : allCpus(host).slice(0, Math.ceil(reserved.cpuMilli / 1000));
  const problem = startCpuManager(host, textOr(found["cpuManagerPolicy"], "none"), kept);
  if (problem !== undefined) return problem;
  return {
    ...options,
    written: found,
    access: {
      anonymous: isRecord(authentication) && isEnabled(authentication["anonymous"]),
      all: isRecord(authorization) && authorization["mode"] === "AlwaysAllow",
    },
    ...(port !== 0 && { port }),
    maxPods: typeof maxPods === "number" ? maxPods : MAX_PODS,
    clusterDns: textOr(Array.isArray(clusterDNS) ? clusterDNS[0] : undefined, clusterDnsOf(options)),
    clusterDomain: textOr(clusterDomain, clusterDomainOf(options)),
    // An empty path disables static pods.
    manifestDirectory: textOr(staticPodPath, ""),
    reserved,
    serverTlsBootstrap: found["serverTLSBootstrap"] === true,
    seccompDefault: found["seccompDefault"] === true,
    unsafeSysctls: textsIn(found["allowedUnsafeSysctls"]),
  };
}

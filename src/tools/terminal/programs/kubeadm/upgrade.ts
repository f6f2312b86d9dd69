/** `kubeadm upgrade`: `plan`, `apply`, `diff` and `node`. */
import { goFlags, KLOG_FLAGS, tryGoFlags } from "../../../../shared/programs/go-flags";
import { minorOf, versionOf } from "../../../../shared/kubernetes/version";
import type { Task } from "../../../../machine/kernel/task";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { compareVersions, releasesOf } from "../../../../machine/userland/tools/kube-packages";
import { isRecord, textIn } from "../../../../shared/data/record";
import { err, ok, type Result } from "../../../../shared/result";
import { readYaml } from "../../../../kubernetes/api/text/yaml";
import { checkHealth, checkVersions, listNodes } from "./upgrade-checks";
import { CONTROL_PLANE, manifestPath, newManifest, tagIn, upgradeStaticPods } from "./upgrade-pods";

export const MANIFESTS = "/etc/kubernetes/manifests";
const NODE_PHASES = new Set([
  "preflight",
  "control-plane",
  "kubeconfig",
  "kubelet-config",
  "addon",
  "post-upgrade",
]);
const KUBELET_CONF = "/etc/kubernetes/kubelet.conf";

interface Part {
  readonly name: string;
  readonly version: string;
}

/** Lists the control plane components that run as static pods on this node, with their versions. */
function partsOf({ files }: ShellIo): readonly Part[] {
  return (files.list(MANIFESTS) ?? []).flatMap((file) => {
    const text = files.read(`${MANIFESTS}/${file}`) ?? "";
    const [, name, version] = /image: registry\.k8s\.io\/(kube-[\w-]+):(v\S+)/.exec(text) ?? [];
    return name === undefined || version === undefined ? [] : [{ name, version }];
  });
}

const row = (...cells: readonly string[]): string =>
  cells
    .map((cell, i) => cell.padEnd(i === 0 ? 25 : 11))
    .join(" ")
    .trimEnd();

export function* planUpgrade(io: ShellIo): Task<number> {
  const parts = partsOf(io);
  const current = parts.find(({ name }) => name === "kube-apiserver")?.version;
  if (current === undefined) return io.printError(`couldn't find a control plane on this machine`);
  const own = versionOf(io.process);
  const requested = io.args.find((arg) => /^v?1\.\d+\.\d+$/.test(arg));
  const target = requested?.replace(/^v?/, "v") ?? releasesOf(minorOf(own))[0] ?? own;
  const nodes = yield* listNodes(io);
  if (nodes === undefined) return 1;
  io.out("[preflight] Running pre-flight checks.\n");
  const error = yield* checkHealth(io, nodes, tryGoFlags(io.args, FLAGS));
  if (error !== undefined) return io.printError(`[upgrade/health] FATAL: ${error}`);
  const series = minorOf(current);
  io.out(
    "[upgrade] Fetching available versions to upgrade to\n" +
      `[upgrade/versions] Cluster version: ${current.slice(1)}\n[upgrade/versions] kubeadm version: ${own}\n` +
      `[upgrade/versions] Target version: ${target}\n` +
      `[upgrade/versions] Latest version in the v${series} series: ${releasesOf(series)[0] ?? current}\n`,
  );
  if (compareVersions(current, target) >= 0) {
    io.out("\nAwesome, you're up-to-date! Enjoy!\n");
    return 0;
  }
  io.out(
    "\nComponents that must be upgraded manually after you have upgraded the control plane with " +
      "'kubeadm upgrade apply':\n",
  );
  io.out(`${row("COMPONENT", "NODE", "CURRENT", "TARGET")}\n`);
  for (const { metadata, status } of nodes)
    io.out(`${row("kubelet", metadata.name, status.nodeInfo?.kubeletVersion ?? "", target)}\n`);
  const kind =
    minorOf(target) === minorOf(current) ? `version in the v${minorOf(current)} series` : "stable version";
  io.out(`\nUpgrade to the latest ${kind}:\n\n${row("COMPONENT", "NODE", "CURRENT", "TARGET")}\n`);
  for (const { name, version } of parts) io.out(`${row(name, io.place.system.hostname, version, target)}\n`);
  io.out(`${row("kube-proxy", "", current.slice(1), target)}\n`);
  // All simulated Kubernetes versions use the same CoreDNS and etcd versions.
  const dns = tagIn(
    yield* io.output("kubectl get deployment coredns -n kube-system -o wide 2> /dev/null"),
    "coredns",
  );
  const etcd = tagIn(io.files.read(`${MANIFESTS}/etcd.yaml`), "etcd");
  if (dns !== undefined) io.out(`${row("CoreDNS", "", dns, dns)}\n`);
  if (etcd !== undefined) io.out(`${row("etcd", io.place.system.hostname, etcd, etcd)}\n`);
  io.out(
    `\nYou can now apply the upgrade by executing the following command:\n\n\tkubeadm upgrade apply ${target}\n`,
  );
  if (compareVersions(own, target) < 0)
    io.out(`\nNote: Before you can perform this upgrade, you have to update kubeadm to ${target}.\n`);
  return 0;
}

const FLAGS = `yes,y force,f dry-run etcd-upgrade certificate-renewal ignore-preflight-errors= config= kubeconfig=
  patches= skip-phases= v,v=`;

export function* applyUpgrade(io: ShellIo): Task<number> {
  // No prerelease is available, so allowing them changes nothing.
  const flags = tryGoFlags(io.args, `${FLAGS} allow-experimental-upgrades allow-release-candidate-upgrades`);
  const [wanted = ""] = flags.rest;
  if (flags.problem !== undefined || wanted === "") return io.printError(flags.problem ?? "missing version");
  const target = `v${wanted.replace(/^v/, "")}`;
  if (!/^v\d+\.\d+\.\d+$/.test(target)) return io.printError(`version ${JSON.stringify(wanted)} is not one`);
  const current = partsOf(io).find(({ name }) => name === "kube-apiserver")?.version;
  if (current === undefined) return io.printError(`couldn't find a control plane on this machine`);
  const configuration = yield* readClusterConfiguration(io);
  if (!configuration.ok) return io.printError(configuration.error);
  const nodes = yield* listNodes(io);
  if (nodes === undefined) return 1;
  const versions = { current, target, kubeadm: versionOf(io.process) };
  const refusal =
    (yield* checkHealth(io, nodes, flags)) ?? checkVersions(io, versions, nodes, flags.has("force"));
  if (refusal !== undefined) return io.printError(`error execution phase preflight: ${refusal}`);
  const isDry = flags.has("dry-run");
  if (!isDry && !flags.has("yes") && !flags.has("force")) {
    io.out("[upgrade] Are you sure you want to proceed? [y/N]: ");
    if (!/^y/i.test((yield* io.input.line()) ?? ""))
      return io.printError("won't proceed without the answer Y or y");
  }
  const error = yield* upgradeStaticPods(io, { target, configuration: configuration.value, flags });
  if (error !== undefined) return io.printError(`error execution phase control-plane: ${error}`);
  if (isDry) {
    io.out("[upgrade/successful] Finished dryrunning successfully!\n");
    return 0;
  }
  if (configuration.value !== undefined) {
    const code = yield* io.runLine(
      `kubectl get configmap kubeadm-config -n kube-system -o yaml | ` +
        `sed 's/kubernetesVersion: v[0-9.]*/kubernetesVersion: ${target}/' | kubectl replace -f - > /dev/null`,
    );
    if (code !== 0) return code;
  }
  yield* fetchConfiguration(io);
  if ((yield* upgradeAddons(io, target)) !== 0) return 1;
  io.out(
    `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to ${JSON.stringify(target)}.\n\n` +
      "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n",
  );
  return 0;
}

/** kube-proxy must not be newer than any API server, so the add-ons wait for the last master. */
function* upgradeAddons(io: ShellIo, target: string): Task<number> {
  const servers = yield* io.output(
    "kubectl get pods -n kube-system -l component=kube-apiserver " +
      `-o jsonpath='{range .items[*]}{.spec.nodeName} {.spec.containers[0].image}{"\\n"}{end}'`,
  );
  if (servers === "")
    return io.printError("failed to determine whether all the control plane instances have been upgraded");
  const behind = servers
    .trim()
    .split("\n")
    .flatMap((line) => (line.endsWith(`:${target}`) ? [] : line.split(" ", 1)));
  if (behind.length > 0) {
    const reason = `control plane instances [${behind.join(" ")}] have not been upgraded`;
    io.out(`[upgrade/addon] Skipping upgrade of addons because ${reason}\n`);
    return 0;
  }
  // A cluster may run without kube-proxy.
  yield* io.runLine(
    `kubectl set image -n kube-system daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:${target} ` +
      "> /dev/null 2>&1",
  );
  for (const addon of ["CoreDNS", "kube-proxy"]) io.out(`[addons] Applied essential addon: ${addon}\n`);
  return 0;
}

const configuredVersion = (io: ShellIo, configuration: object | undefined): string =>
  textIn(configuration, "kubernetesVersion") || versionOf(io.process);

/** Prints the changes that an upgrade would make to the manifests. */
export function* diffUpgrade(io: ShellIo): Task<number> {
  const flags = goFlags(io.args, `${FLAGS} context-lines,c= rootfs= ${KLOG_FLAGS}`);
  const configuration = yield* readClusterConfiguration(io);
  if (!configuration.ok) return io.printError(configuration.error);
  const target = (flags.rest[0] ?? configuredVersion(io, configuration.value)).replace(/^v?/, "v");
  for (const name of CONTROL_PLANE.filter((component) => io.files.isFile(manifestPath(component)))) {
    const stdin = newManifest(io, name, { target, configuration: configuration.value, flags });
    yield* io.run(["diff", "-u", manifestPath(name), "-"], { stdin });
  }
  return 0;
}

/** The value is undefined in a cluster that kubeadm did not create. */
function* readClusterConfiguration(io: ShellIo): Task<Result<object | undefined, string>> {
  const text = yield* keptFor(io, "kubeadm-config", "ClusterConfiguration");
  if (text === "") {
    const code = yield* io.runLine(
      `kubectl --kubeconfig ${KUBELET_CONF} get node ${io.place.system.hostname} > /dev/null`,
    );
    return code === 0 ? ok(undefined) : err("unable to fetch the kubeadm-config ConfigMap");
  }
  const parsed = readYaml(text);
  return parsed.ok && isRecord(parsed.value)
    ? ok(parsed.value)
    : err("failed to decode cluster configuration data");
}

/** Reads a cluster-wide configuration from its ConfigMap, which exists only in kubeadm clusters. */
const keptFor = (io: ShellIo, name: string, key: string): Task<string> =>
  io.output(
    `kubectl --kubeconfig ${KUBELET_CONF} get configmap ${name} -n kube-system ` +
      `-o jsonpath='{.data.${key}}' 2> /dev/null`,
  );

function* fetchConfiguration(io: ShellIo): Task {
  const path = "/var/lib/kubelet/config.yaml";
  const text = yield* keptFor(io, "kubelet-config", "kubelet");
  if (text === "") return;
  io.files.write(path, `${text.trimEnd()}\n`);
  io.out(`[kubelet-start] Writing kubelet configuration to file "${path}"\n`);
}

/** `kubeadm upgrade node`: upgrades an additional master or a worker. */
export function* upgradeNode(io: ShellIo): Task<number> {
  const flags = tryGoFlags(io.args, FLAGS);
  if (flags.problem !== undefined) return io.printError(flags.problem);
  if (!io.files.isFile(KUBELET_CONF))
    return io.printError(
      `couldn't create a Kubernetes client from file "${KUBELET_CONF}": failed to load admin kubeconfig: ` +
        `open ${KUBELET_CONF}: no such file or directory`,
    );
  const configuration = yield* readClusterConfiguration(io);
  if (!configuration.ok) return io.printError(configuration.error);
  const target = configuredVersion(io, configuration.value);
  if (!/^v\d+\.\d+\.\d+$/.test(target)) return io.printError(`couldn't parse Kubernetes version "${target}"`);
  const [, chosen] = flags.rest;
  if (chosen !== undefined && !NODE_PHASES.has(chosen))
    return io.printError(`unknown command "${chosen}" for "kubeadm upgrade node phase"`);
  const runs = (phase: string): boolean => (chosen ?? phase) === phase;
  const isMaster = io.files.isFile(manifestPath("kube-apiserver"));
  if (isMaster && runs("control-plane")) {
    const error = yield* upgradeStaticPods(io, { target, configuration: configuration.value, flags });
    if (error !== undefined) return io.printError(`error execution phase control-plane: ${error}`);
  }
  if (flags.has("dry-run")) return 0;
  if (runs("kubelet-config")) yield* fetchConfiguration(io);
  if (isMaster && runs("addon") && (yield* upgradeAddons(io, target)) !== 0) return 1;
  io.out("[upgrade] The configuration for this node was successfully upgraded!\n");
  return 0;
}

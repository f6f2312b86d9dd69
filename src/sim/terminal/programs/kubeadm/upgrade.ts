/** `kubeadm upgrade`: updates the images of a machine's static pods one at a time. */
import { goFlags, KLOG_FLAGS, tryGoFlags } from "../../../../shared/programs/go-flags";
import { minorOf, versionOf } from "../../../api/version";
import type { Task } from "../../../kernel/task";
import { MINUTE, SECOND } from "../../../kernel/time";
import type { ShellIo } from "../../../userland/shell/shell-io";
import { compareVersions, releasesOf } from "../../../userland/tools/kube-packages";

export const MANIFESTS = "/etc/kubernetes/manifests";
const KUBELET_CONF = "/etc/kubernetes/kubelet.conf";
/** Longest that a pod may take to come back. */
const UPGRADE_TIMEOUT = 5 * MINUTE;

interface Part {
  readonly name: string;
  readonly version: string;
}

/** What of Kubernetes runs as static pods here, and its versions. */
function partsOf({ files }: ShellIo): readonly Part[] {
  return (files.list(MANIFESTS) ?? []).flatMap((file) => {
    const text = files.read(`${MANIFESTS}/${file}`) ?? "";
    const [, name, version] = /image: registry\.k8s\.io\/(kube-[\w-]+):(v\S+)/.exec(text) ?? [];
    return name === undefined || version === undefined ? [] : [{ name, version }];
  });
}

const tagIn = (text: string | undefined, image: string): string | undefined =>
  new RegExp(`k8s\\.io/\\S*${image}:(\\S+)`).exec(text ?? "")?.[1];

const row = (...cells: readonly string[]): string =>
  cells
    .map((cell, i) => cell.padEnd(i === 0 ? 25 : 11))
    .join(" ")
    .trimEnd();

export function* planUpgrade(io: ShellIo): Task<number> {
  const parts = partsOf(io);
  const current = parts.find(({ name }) => name === "kube-apiserver")?.version;
  if (current === undefined) return io.complain(`couldn't find a control plane on this machine`);
  const own = versionOf(io.process);
  const asked = io.args.find((arg) => /^v?1\.\d+\.\d+$/.test(arg));
  const target = asked?.replace(/^v?/, "v") ?? releasesOf(minorOf(own))[0] ?? own;
  const nodes = yield* io.output(
    `kubectl get nodes -o jsonpath='{range .items[*]}{.metadata.name} {.status.nodeInfo.kubeletVersion}{"\\n"}{end}'`,
  );
  if (nodes === "") return 1;
  const series = minorOf(current);
  io.out(
    "[preflight] Running pre-flight checks.\n[upgrade] Running cluster health checks\n" +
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
  for (const line of nodes.trim().split("\n")) io.out(`${row("kubelet", ...line.split(" "), target)}\n`);
  const kind =
    minorOf(target) === minorOf(current) ? `version in the v${minorOf(current)} series` : "stable version";
  io.out(`\nUpgrade to the latest ${kind}:\n\n${row("COMPONENT", "NODE", "CURRENT", "TARGET")}\n`);
  for (const { name, version } of parts) io.out(`${row(name, io.place.system.hostname, version, target)}\n`);
  io.out(`${row("kube-proxy", "", current.slice(1), target)}\n`);
  // Each version of Kubernetes here has the same ones of these.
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

/** What both commands take: of these, only a dry run makes a difference here. */
const FLAGS = `yes,y force,f dry-run etcd-upgrade certificate-renewal ignore-preflight-errors= config= kubeconfig=
  patches= skip-phases= v,v=`;

export function* applyUpgrade(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  const [wanted = ""] = given.rest;
  if (given.problem !== undefined || wanted === "") return io.complain(given.problem ?? "missing version");
  const target = `v${wanted.replace(/^v/, "")}`;
  const own = versionOf(io.process);
  if (!/^v\d+\.\d+\.\d+$/.test(target)) return io.complain(`version ${JSON.stringify(wanted)} is not one`);
  if (compareVersions(own, target) < 0)
    return io.complain(
      `Specified version to upgrade to ${JSON.stringify(target)} is higher than the kubeadm version ` +
        `${JSON.stringify(own)}. Upgrade kubeadm first using the tool you used to install kubeadm`,
    );
  if (minorOf(own) !== minorOf(target))
    return io.complain(
      `Kubeadm version ${own} can only be used to upgrade to Kubernetes version ${minorOf(own).replace("v", "")}`,
    );
  const current = partsOf(io).find(({ name }) => name === "kube-apiserver")?.version;
  if (current === undefined) return io.complain(`couldn't find a control plane on this machine`);
  const ahead = Number(target.split(".")[1]) - Number(current.split(".")[1]);
  if (Math.abs(ahead) > 1)
    return io.complain(
      `Specified version to upgrade to ${JSON.stringify(target)} is too ${ahead > 0 ? "high" : "low"}; ` +
        `kubeadm can ${ahead > 0 ? "upgrade" : "downgrade"} only 1 minor version at a time`,
    );
  const isDry = given.has("dry-run");
  if (!isDry && !given.has("yes") && !given.has("force")) {
    io.out("[upgrade] Are you sure you want to proceed? [y/N]: ");
    if (!/^y/i.test((yield* io.input.line()) ?? ""))
      return io.complain("won't proceed without the answer Y or y");
  }
  const code = yield* upgrade(io, target, isDry);
  if (code === 0 && isDry) io.out("[upgrade/successful] Finished dryrunning successfully!\n");
  else if (code === 0) {
    // A cluster that was made otherwise has none.
    yield* io.runLine(
      `kubectl get configmap kubeadm-config -n kube-system -o yaml 2> /dev/null | ` +
        `sed 's/kubernetesVersion: .*/kubernetesVersion: ${target}/' | kubectl replace -f - > /dev/null 2>&1`,
    );
    yield* io.runLine(
      `kubectl set image -n kube-system daemonset/kube-proxy kube-proxy=registry.k8s.io/kube-proxy:${target} ` +
        "> /dev/null 2>&1",
    );
    for (const addon of ["CoreDNS", "kube-proxy"]) io.out(`[addons] Applied essential addon: ${addon}\n`);
    io.out(
      `\n[upgrade] SUCCESS! A control plane node of your cluster was upgraded to ${JSON.stringify(target)}.\n\n` +
        "[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.\n",
    );
  }
  return code;
}

/** What an upgrade would change in the manifests. */
export function* diffUpgrade(io: ShellIo): Task<number> {
  const target = (
    goFlags(io.args, `${FLAGS} context-lines,c= rootfs= ${KLOG_FLAGS}`).rest[0] ?? versionOf(io.process)
  ).replace(/^v?/, "v");
  for (const { name, version } of partsOf(io)) {
    const path = `${MANIFESTS}/${name}.yaml`;
    const stdin = (io.files.read(path) ?? "").replace(`${name}:${version}`, `${name}:${target}`);
    yield* io.run(["diff", "-u", path, "-"], { stdin });
  }
  return 0;
}

/** A configuration that the cluster keeps for all its nodes. A cluster that was made otherwise has none. */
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

/** Other masters and workers follow. */
export function* upgradeNode(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  if (given.problem !== undefined) return io.complain(given.problem);
  if (!io.files.isFile(KUBELET_CONF))
    return io.complain(
      `couldn't create a Kubernetes client from file "${KUBELET_CONF}": failed to load admin kubeconfig: ` +
        `open ${KUBELET_CONF}: no such file or directory`,
    );
  const isDry = given.has("dry-run");
  const phase = given.rest[1];
  const isOwn = phase === undefined || phase === "control-plane";
  const configuration = yield* keptFor(io, "kubeadm-config", "ClusterConfiguration");
  const target = /^kubernetesVersion: (v\S+)/m.exec(configuration)?.[1] ?? versionOf(io.process);
  const code = isOwn ? yield* upgrade(io, target, isDry) : 0;
  if (code === 0 && !isDry && (phase === undefined || phase === "kubelet-config"))
    yield* fetchConfiguration(io);
  if (code === 0 && !isDry) io.out("[upgrade] The configuration for this node was successfully upgraded!\n");
  return code;
}

function* upgrade(io: ShellIo, target: string, isDry: boolean): Task<number> {
  const { hostname } = io.place.system;
  for (const { name, version } of partsOf(io)) {
    if (version === target) continue;
    if (isDry) {
      io.out(`[dryrun] Would upgrade ${name}: ${version} to ${target}\n`);
      continue;
    }
    io.out(`[upgrade/staticpods] Upgrading ${name}: ${version} to ${target}\n`);
    const path = `${MANIFESTS}/${name}.yaml`;
    io.files.write(path, (io.files.read(path) ?? "").replace(`${name}:${version}`, `${name}:${target}`));
    const end = io.process.now + UPGRADE_TIMEOUT;
    // Workers have no credentials to poll the pod. Their kubelet restarts it regardless.
    while (io.files.isFile("/etc/kubernetes/admin.conf")) {
      const state = yield* io.output(
        `kubectl get pod -n kube-system ${name}-${hostname} 2> /dev/null ` +
          `-o jsonpath='{.spec.containers[0].image} {.status.containerStatuses[0].ready}'`,
      );
      if (state.endsWith(`:${target} true`)) break;
      if (io.process.now > end) return io.complain(`timed out waiting for ${name}: look at its log`);
      yield 2 * SECOND;
    }
  }
  return 0;
}

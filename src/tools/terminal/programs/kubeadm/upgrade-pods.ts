/** Replaces a master's static pods one at a time (cmd/kubeadm/app/phases/upgrade/staticpods.go). */
import { MANIFEST_DIRECTORY } from "../../../../shared/contracts/start-stop";
import { textIn } from "../../../../shared/data/record";
import { Lazy } from "../../../../shared/lazy";
import type { GoFlags } from "../../../../shared/programs/go-flags";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { formatTime } from "../../../../shared/time/time";
import { readYaml } from "../../../../kubernetes/api/text/yaml";
import type { Host } from "../../../../machine/kernel/host";
import type { Task } from "../../../../machine/kernel/task";
import { MINUTE, SECOND } from "../../../../machine/kernel/time";
import { durationOrProblem } from "../../../kubectl/cli/duration";
import { toYaml } from "../../../kubectl/print/yaml";
import type { ShellIo } from "../../../../machine/userland/shell/shell-io";
import { renewCertificate } from "./certs";

/** Generates a master's static pods, by file name, from a ClusterConfiguration. */
export const manifestGenerator = new Lazy<(host: Host, configuration: object) => ReadonlyMap<string, object>>(
  "the generator of static pod manifests",
);

export const CONTROL_PLANE = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const;

const CERTIFICATES: Readonly<Record<string, readonly string[]>> = {
  etcd: ["etcd-server", "etcd-peer", "etcd-healthcheck-client"],
  "kube-apiserver": ["apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"],
  "kube-controller-manager": ["controller-manager.conf"],
  "kube-scheduler": ["scheduler.conf"],
};
const RESTART_TIMEOUT = 5 * MINUTE;
const INITIAL_CLUSTER = /(?:^ *- --initial-cluster(?:-state)?=.*\n)+/m;

export interface Upgrade {
  readonly target: string;
  /** Undefined in a cluster without `kubeadm-config`, such as a twin. Only image tags change there. */
  readonly configuration: object | undefined;
  readonly flags: GoFlags;
}

export const manifestPath = (component: string): string => `${MANIFEST_DIRECTORY}/${component}.yaml`;

export const tagIn = (text: string | undefined, image: string): string | undefined =>
  new RegExp(`k8s\\.io/\\S*${image}:(\\S+)`).exec(text ?? "")?.[1];

export function newManifest(io: ShellIo, component: string, { target, configuration }: Upgrade): string {
  const old = io.files.read(manifestPath(component)) ?? "";
  if (configuration === undefined) return old.replace(/(k8s\.io\/kube-[\w-]+):\S+/, `$1:${target}`);
  const pods = manifestGenerator.get()(io.process.host, { ...configuration, kubernetesVersion: target });
  // These flags apply only at an etcd member's first start, so keep the old values to avoid a restart.
  const keepMembers = (generated: string): string =>
    INITIAL_CLUSTER.exec(old)?.[0].replaceAll(/^ *-/gm, /^ *-/.exec(generated)?.[0] ?? "") ?? generated;
  return toYaml(pods.get(`${component}.yaml`)).replace(INITIAL_CLUSTER, keepMembers);
}

/** Reads a boolean flag that defaults to true. */
const isEnabled = (flags: GoFlags, name: string): boolean =>
  flags.value(name) === undefined || flags.has(name);

function renew(io: ShellIo, names: readonly string[], { flags, configuration }: Upgrade): void {
  if (flags.has("dry-run") || !isEnabled(flags, "certificate-renewal")) return;
  const period = durationOrProblem(textIn(configuration, "certificateValidityPeriod"));
  for (const name of names)
    if (renewCertificate(io, name, typeof period === "string" ? undefined : period))
      io.out(`[upgrade/staticpods] Renewing ${name} certificate\n`);
}

function* mirrorPod(io: ShellIo, component: string): Task<{ hash: string; isReady: boolean }> {
  const state = yield* io.output(
    `kubectl get pod -n kube-system ${component}-${io.place.system.hostname} 2> /dev/null -o jsonpath=` +
      String.raw`'{.metadata.annotations.kubernetes\.io/config\.hash} {.status.containerStatuses[0].ready}'`,
  );
  const [hash = "", ready] = state.split(" ");
  return { hash, isReady: ready === "true" };
}

/** Writes a static pod manifest. @returns whether the new pod became ready before the timeout */
function* replaceManifest(io: ShellIo, component: string, text: string): Task<boolean> {
  const before = yield* mirrorPod(io, component);
  io.files.write(manifestPath(component), text);
  io.out("[upgrade/staticpods] Waiting for the kubelet to restart the component\n");
  const deadline = io.process.now + RESTART_TIMEOUT;
  // These pods have no probes, so one that crashes can be ready for a moment.
  for (let readyPolls = 0; readyPolls < 2;) {
    if (io.process.now > deadline) return false;
    yield 2 * SECOND;
    const { hash, isReady } = yield* mirrorPod(io, component);
    readyPolls = isReady && hash !== before.hash ? readyPolls + 1 : 0;
  }
  return true;
}

/** Upgrades the static pods, rolling back if a component does not become ready. @returns the error, if any */
export function* upgradeStaticPods(io: ShellIo, upgrade: Upgrade): Task<string | undefined> {
  const { flags } = upgrade;
  const stamp = formatTime(io.process.wallTime).slice(0, -1).replaceAll(/[T:]/g, "-");
  const backups = `/etc/kubernetes/tmp/kubeadm-backup-manifests-${stamp}`;
  const replaced = new Map<string, string>();
  for (const component of [...(isEnabled(flags, "etcd-upgrade") ? ["etcd"] : []), ...CONTROL_PLANE]) {
    const path = manifestPath(component);
    const old = io.files.read(path);
    if (old === undefined) continue;
    const text = newManifest(io, component, upgrade);
    const isEqual = deepEqual(readYaml(old), readYaml(text));
    if (!isEqual || component === "etcd") renew(io, CERTIFICATES[component] ?? [], upgrade);
    if (isEqual) continue;
    const change = `${component}: ${tagIn(old, component) ?? "unknown"} to ${tagIn(text, component)}`;
    io.out(
      flags.has("dry-run")
        ? `[dryrun] Would upgrade ${change}\n`
        : `[upgrade/staticpods] Upgrading ${change}\n`,
    );
    if (flags.has("dry-run")) continue;
    const backup = `${backups}/${component}.yaml`;
    yield* io.run(["mkdir", "-p", backups]);
    io.files.write(backup, old);
    replaced.set(path, old);
    io.out(
      `[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}"\n`,
    );
    if (!(yield* replaceManifest(io, component, text))) {
      for (const [file, content] of replaced) io.files.write(file, content);
      const recovered = "kubeadm has tried to recover everything into the earlier state";
      return `couldn't upgrade control plane. ${recovered}. Errors faced: timed out waiting for ${component}`;
    }
    io.out(`[upgrade/staticpods] Component "${component}" upgraded successfully!\n`);
  }
  renew({ ...io, out: () => undefined }, ["admin.conf", "super-admin.conf"], upgrade);
  return undefined;
}

/** Generates a master's static pods from a ClusterConfiguration, such as the one in `kubeadm-config`. */
import type { Pod } from "kubernetes-types/core/v1";
import { at, textIn } from "../../shared/data/record";
import { KUBERNETES_VERSION } from "../../shared/kubernetes/version";
import type { Host } from "../../machine/kernel/host";
import { masterManifests, type Manifests, type MasterPlan } from "../bootstrap/manifests";
import { defaultClusterNetwork } from "../topology";
import { withExtras } from "./extras";
import { MANIFEST_DIRECTORY } from "../../shared/contracts/start-stop";
import { programs } from "../../machine/userland/programs";
import type { ShellIo } from "../../machine/userland/shell/shell-io";
import { logPhase } from "./phases";

/** The cloud-controller-manager and etcd are versioned separately. */
function withVersion(pod: Pod, version: string): Pod {
  if (pod.spec === undefined || pod.metadata?.name?.startsWith("kube-") !== true) return pod;
  const containers = pod.spec.containers.map((container) => ({
    ...container,
    image: (container.image ?? "").replace(/[^:]+$/, () => version),
  }));
  return { ...pod, spec: { ...pod.spec, containers } };
}

const JOINING = { etcd: { local: { extraArgs: { "initial-cluster-state": "existing" } } } };

/** `members` lists the etcd cluster that the machine joins, itself included. Without it, etcd lists only itself. */
export function manifestsFor(host: Host, configuration: unknown, members?: MasterPlan["masters"]): Manifests {
  const defaults = defaultClusterNetwork(0);
  const networking = at(configuration, "networking");
  const version = textIn(configuration, "kubernetesVersion") || KUBERNETES_VERSION;
  const pods = masterManifests({
    name: host.name,
    ip: host.ip,
    cloud: host.kernel.network.hosts.get("cloud")?.units.includes("cloud") === true,
    network: {
      ...defaults,
      pods: textIn(networking, "podSubnet") || defaults.pods,
      services: textIn(networking, "serviceSubnet") || defaults.services,
    },
    masters: members ?? [host],
  });
  const configure = (pod: Pod): Pod =>
    withExtras(withExtras(withVersion(pod, version), members && JOINING), configuration);
  return new Map([...pods].map(([file, pod]) => [file, configure(pod)]));
}

export function writeManifests(
  io: ShellIo,
  manifests: Manifests,
  isWanted: (file: string) => boolean,
  phase: "control-plane" | "etcd" = "control-plane",
): void {
  if (phase === "control-plane") logPhase(io, phase, `Using manifest folder "${MANIFEST_DIRECTORY}"`);
  for (const [file, pod] of manifests) {
    if (!isWanted(file)) continue;
    io.files.write(`${MANIFEST_DIRECTORY}/${file}`, programs.get().yaml.write(pod));
    logPhase(io, phase, `Creating static Pod manifest for "${pod.metadata?.name}"`);
  }
}

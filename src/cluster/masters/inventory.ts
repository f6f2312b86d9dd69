/** Creates and deletes the machines of masters, and updates the configuration that lists them. */
import { MAX_MASTERS } from "../../shared/contracts/masters";
import { MANIFEST_DIRECTORY } from "../../shared/contracts/start-stop";
import type { Host } from "../../machine/kernel/host";
import type { Cluster } from "../cluster";
import { addMachine, DEFAULT_ZONE, zoneOf } from "../topology";

/** `kubeadm join` fills these directories. */
const KUBEADM_DIRECTORIES = ["/etc/kubernetes/", "/var/lib/kubelet/"];

/** The working zone with the fewest masters, so that a replacement keeps them spread. */
function chooseZone({ config, machines, kernel }: Cluster): string {
  const configured = [...new Set(config.machines?.flatMap(({ zone }) => zone ?? []))];
  const cost = (zone: string): number =>
    kernel.faults.active.some(({ fault, target }) => fault === "zone-outage" && target === zone)
      ? MAX_MASTERS
      : machines.masters.filter(({ name }) => machines.zoneOf(name) === zone).length;
  const zones = Array.from({ length: MAX_MASTERS }, (_, i) => zoneOf(i + 1, configured));
  return zones.toSorted((a, b) => cost(a) - cost(b))[0] ?? DEFAULT_ZONE;
}

/** Powers on a machine like the first configured master, with packages installed but no cluster state. */
export function createMachine(cluster: Cluster, name: string, index: number): Host {
  const { config, kernel, machines } = cluster;
  const template = config.machines?.find(({ role }) => role === "master");
  const spec = { ...template, name, role: "master", zone: chooseZone(cluster) } as const;
  const host = addMachine(kernel, "master", index, spec);
  machines.masters = [...machines.masters, host];
  machines.installMaster(host, index, spec);
  const { disk } = host;
  for (const path of KUBEADM_DIRECTORIES.flatMap((directory) => disk.list(directory))) disk.unlink(path);
  disk.provision(`${MANIFEST_DIRECTORY}/`, "");
  host.stopUnit("kubelet");
  return host;
}

export function deleteMachine(cluster: Cluster, host: Host): void {
  const { kernel, machines } = cluster;
  machines.masters = machines.masters.filter((master) => master !== host);
  machines.cloud?.removeMachine(host.name);
  kernel.network.removeHost(host);
  editWorkstationFile(cluster, "/etc/hosts", (text) => text.replace(`${host.ip}\t${host.name}\n`, ""));
}

/** Points the API load balancer and the workstation's `etcd.env` at these masters. */
export function setEndpoints(cluster: Cluster, masters: readonly Host[]): void {
  const { loadBalancer } = cluster.machines;
  loadBalancer.backends = masters;
  loadBalancer.reload?.();
  const endpoints = masters.map(({ ip }) => `https://${ip}:2379`).join(",");
  editWorkstationFile(cluster, "/root/etcd.env", (text) =>
    text.replace(/ETCDCTL_ENDPOINTS=.*/, `ETCDCTL_ENDPOINTS=${endpoints}`),
  );
}

function editWorkstationFile({ machines }: Cluster, path: string, edit: (text: string) => string): void {
  const text = machines.workstationFiles.read(path);
  if (text !== undefined) machines.workstationFiles.write(path, edit(text));
}

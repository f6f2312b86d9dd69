import { isComponent } from "../../shared/contracts/components";
import { canStartAndStop, MANIFEST_DIRECTORY, supervisorOf } from "../../shared/contracts/start-stop";
import type { Host } from "../../machine/kernel/host";
import type { Cluster } from "../cluster";

/**
 * True if a component does not run and nothing will start it, unlike one that crashed. Derived from the machine and
 * the API, so a typed shell line counts like the command. For kube-proxy, refresh `recorded` first.
 */
export function isStopped(
  { config, recorded, masterProcedures }: Cluster,
  host: Host,
  name: string,
): boolean {
  if (config.twin !== undefined || host.processes.has(name)) return false;
  if (!isComponent(name) || !canStartAndStop(host.kind, name)) return false;
  switch (supervisorOf(name)) {
    case "systemd":
      return host.isStopped(name) || (host.disabledUnits.has(name) && !host.isRestarting(name));
    case "daemonset":
      return recorded.daemonSets.get("kube-system/kube-proxy") === undefined;
    case "static-pod":
      // kubeadm writes and deletes the manifests of a master that is being added or removed.
      if (masterProcedures[0]?.host === host.name) return false;
      return host.disk.read(`${MANIFEST_DIRECTORY}/${name}.yaml`) === undefined;
  }
}

import type { MasterOperation } from "../../shared/contracts/masters";
import { versionOf } from "../../shared/kubernetes/version";
import type { Cluster } from "../../cluster/cluster";
import type { Host } from "../../machine/kernel/host";
import type { HostView, ProcessView } from "../model/hosts";
import { learnerOf } from "../narration/membership";
import { compareText } from "../../shared/text/compare";
import type { HealthView } from "../model/health";

/** The operation that is running on a master, if any. */
export function operationOn(
  { masterProcedures: [running] }: Cluster,
  host: string,
): MasterOperation | undefined {
  if (running?.host !== host) return undefined;
  return running.current?.isRollback ? "remove" : running.operation;
}

/** Adds a master's learner state, running operation and API server version to its view. */
export function withMasterState(cluster: Cluster, host: Host, view: HostView): HostView {
  const learner = learnerOf(cluster, host);
  const operation = operationOn(cluster, host.name);
  const apiServer = !cluster.config.twin && host.processes.get("kube-apiserver");
  const revise = (process: ProcessView): ProcessView => {
    if (process.alive)
      return learner && view.etcd && process.name === "etcd" ? { ...process, role: "learner" } : process;
    if (!operation || !host.powered) return process;
    // kubeadm starts and stops these components, so they offer no Start.
    const { stopped: _stopped, starting: _starting, waitsFor: _waitsFor, ...rest } = process;
    return operation === "add" ? { ...rest, starting: true } : rest;
  };
  return {
    ...view,
    processes: view.processes.map(revise),
    ...(learner && { learner }),
    ...(learner && view.etcd && { etcd: { ...view.etcd, role: "learner" } }),
    ...(operation && { operation }),
    ...(apiServer && { apiServerVersion: versionOf(apiServer) }),
  };
}

/** Pads each number, so that versions sort as text. */
const padded = (version: string): string => version.replace(/\d+/g, (digits) => digits.padStart(4, "0"));

/** The queued changes of masters, and the versions of an unfinished upgrade. */
export function maintenanceView(
  { masterProcedures }: Cluster,
  hosts: Iterable<HostView>,
): Pick<HealthView, "masterProcedures" | "versions"> {
  const versions = new Set<string>();
  for (const { node, apiServerVersion } of hosts) {
    if (node?.version) versions.add(node.version);
    if (apiServerVersion) versions.add(apiServerVersion);
  }
  return {
    ...(masterProcedures.length > 0 && {
      masterProcedures: masterProcedures.map(({ operation, host, current }) => ({
        operation,
        host,
        current,
      })),
    }),
    ...(versions.size > 1 && { versions: [...versions].sort((a, b) => compareText(padded(a), padded(b))) }),
  };
}

import type { Source } from "../source";
import { hasQuorum, isKeptFromApi } from "../standing";
import { because, type Reason } from "./reasons";

/** Without a majority of etcd, or without an API server, nothing is decided. */
export function standingTroubles({ standing }: Source): Reason[] {
  if (standing === undefined) return [];
  const { together: alive, members, api } = standing;
  if (!hasQuorum(standing)) return [because("no-quorum", { alive, members })];
  return api ? [] : [because("no-api", {})];
}

/** What really keeps a machine from taking part, whether the cluster knows it or not. */
export function hostTroubles({ cluster, standing }: Source, name: string): Reason[] {
  const host = standing && cluster.kernel.network.hosts.get(name);
  if (host === undefined) return [];
  if (!host.powered) return [because("no-power", { host: name })];
  if (standing?.cutOff.has(name) === true) return [because("cut-off", { host: name })];
  if (isKeptFromApi(host)) return [because("barred", { host: name })];
  const process = "kubelet";
  return host.processes.get(process)?.alive === true
    ? []
    : [because("process-down", { host: name, process })];
}

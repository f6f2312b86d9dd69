import type { Component } from "../../shared/contracts/components";
import type { StartStopCommand } from "../../shared/contracts/start-stop";
import type { Cluster } from "../cluster";
import { isStopped } from "./is-stopped";

/** The components in dependency order. */
const START_ORDER: readonly Component[] = [
  "etcd",
  "kube-apiserver",
  "kube-controller-manager",
  "containerd",
  "kubelet",
  "cloud-controller-manager",
  "kube-scheduler",
  "kube-proxy",
];

/** The commands that start all stopped components, in dependency order. */
export function missingStarts(cluster: Cluster): StartStopCommand<"start-component">[] {
  cluster.recorded.refresh();
  const hosts = [...cluster.kernel.network.hosts.values()];
  return START_ORDER.filter((name) => cluster.config.cloud || name !== "cloud-controller-manager").flatMap(
    (component) =>
      hosts
        .filter((host) => isStopped(cluster, host, component))
        // One DaemonSet covers all nodes.
        .slice(component === "kube-proxy" ? -1 : 0)
        .map(({ name }) => ({ type: "start-component", host: name, component })),
  );
}

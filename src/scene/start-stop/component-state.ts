/** Queries on the actual state of components, shared by captions, pacing and diagnoses. */
import type { Component } from "../../shared/contracts/components";
import { canStartAndStop } from "../../shared/contracts/start-stop";
import { isRecord } from "../../shared/data/record";
import type { Node } from "../../kubernetes/api/types";
import { UNINITIALIZED } from "../../kubernetes/cloud/node-taints";
import type { Cluster } from "../../cluster/cluster";
import { isStopped } from "../../cluster/start-stop/is-stopped";
import type { Host } from "../../machine/kernel/host";
import type { Micros } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import type { KubeletView } from "../../kubernetes/node/kubelet/view";

/** Components that use leader election. */
export const ELECTED_COMPONENTS: readonly Component[] = [
  "kube-scheduler",
  "kube-controller-manager",
  "cloud-controller-manager",
];

/** True if no instance runs, and one waits for Start. A master's own kubelet and containerd do not count. */
export function isMissing(cluster: Cluster, component: Component): boolean {
  const hosts = [...cluster.kernel.network.hosts.values()].filter(({ kind }) =>
    canStartAndStop(kind, component),
  );
  return (
    (cluster.config.cloud || component !== "cloud-controller-manager") &&
    !hosts.some((host) => host.processes.has(component)) &&
    hosts.some((host) => isStopped(cluster, host, component))
  );
}

/** The process that a component needs on its own machine. */
export const dependencyOf = (component: string): Component | undefined =>
  component === "kube-apiserver" ? "etcd" : component === "kubelet" ? "containerd" : undefined;

export function missingDependency(host: Host, component: string): Component | undefined {
  const needed = dependencyOf(component);
  return needed && !host.processes.has(needed) ? needed : undefined;
}

/** The end of the crash-loop back-off of a component that runs in a pod. */
export function backOffEnd(host: Host, component: string): Micros | undefined {
  // The cast is safe: this process exposes no other view type.
  const kubelet = host.processes.get("kubelet")?.view as KubeletView | undefined;
  return kubelet
    ?.pods()
    .flatMap(({ timers }) => timers)
    .find(({ container }) => container === component)?.end;
}

/** Reads one member of a process's view; undefined if the process does not run. */
export function viewMember(host: Host, process: string, member: string): unknown {
  const view = host.processes.get(process)?.view;
  return isRecord(view) ? view[member] : undefined;
}

/** True for the write that removes a Node's `uninitialized` taint. */
export function initializesNode({ subject, data }: Fact<"object">): boolean {
  // The subject determines the objects' type.
  const [prev, next] = [data.prev, data.next] as (Node | undefined)[];
  return (
    subject.startsWith("nodes/") && next !== undefined && isUninitialized(prev) && !isUninitialized(next)
  );
}

export const isUninitialized = (node: Node | undefined): boolean =>
  node?.spec.taints?.some(({ key }) => key === UNINITIALIZED) === true;

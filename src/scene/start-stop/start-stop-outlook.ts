/** Separates waits that end by themselves, which auto pace skips, from those that only a Start can end. */
import { runsWorkloads } from "../../shared/contracts/machine-roles";
import type { Component } from "../../shared/contracts/components";
import { MANIFEST_DIRECTORY } from "../../shared/contracts/start-stop";
import type { Cluster } from "../../cluster/cluster";
import { memberOf } from "../../cluster/components/member-of";
import type { Host } from "../../machine/kernel/host";
import { SECOND } from "../../machine/kernel/time";
import { isNodeReady } from "../gap/wait";
import { hasQuorum, type ClusterHealth } from "../narration/cluster-health";
import type { Outlook } from "../narration/outlook";
import {
  backOffEnd,
  ELECTED_COMPONENTS,
  isMissing,
  isUninitialized,
  missingDependency,
  viewMember,
} from "./component-state";
import type { StartStopCaptions } from "./start-stop-captions";

const STATIC_PODS: readonly Component[] = ["etcd", "kube-apiserver", ...ELECTED_COMPONENTS];
/** A new leader fills its caches before it acts. */
const LEADER_STARTUP = 2 * SECOND;
/** The first exit and the back-off have captions. Later exits are not worth waiting for. */
const CAPTIONED_EXITS = 2;

/** True if pending pods cannot be scheduled until the user starts a component. */
export function isSchedulingBlocked(cluster: Cluster): boolean {
  const needed: Component[] = ["kube-controller-manager", "kube-scheduler", "kubelet", "containerd"];
  if ([...cluster.recorded.nodes.values()].some(isUninitialized)) needed.push("cloud-controller-manager");
  return needed.some((component) => isMissing(cluster, component));
}

/** Adds the pending effects of Start and Stop to the usual outlook. */
export function withStartStop(
  usual: Outlook,
  cluster: Cluster,
  health: ClusterHealth,
  story: StartStopCaptions,
): Outlook {
  const { now, network } = cluster.kernel;
  const hosts = [...network.hosts.values()].filter(({ powered, frozen }) => powered && !frozen);
  const masters = hosts.filter(({ kind }) => kind === "master");
  const hasEtcd = (host: Host): boolean => hasQuorum(health) && host.processes.has("etcd");
  const hasApi = masters.some((host) => hasEtcd(host) && host.processes.has("kube-apiserver"));
  let { until } = usual;
  let unsettled = usual.unsettled || story.awaitsResponse || now < story.electedAt + LEADER_STARTUP;
  for (const host of masters)
    for (const component of STATIC_PODS) {
      const isWanted = host.disk.read(`${MANIFEST_DIRECTORY}/${component}.yaml`) !== undefined;
      if (isWanted && component === "kube-apiserver" && !hasEtcd(host)) {
        const willExit = viewMember(host, component, "started") !== true && !host.processes.has("etcd");
        unsettled ||= willExit && (story.exits.get(`${host.name}/${component}`) ?? 0) < CAPTIONED_EXITS;
      } else if (isWanted !== host.processes.has(component)) {
        unsettled = true;
        until ??= backOffEnd(host, component);
      }
    }
  const members = masters.filter(({ processes }) => processes.has("etcd"));
  unsettled ||=
    2 * members.length > health.masters.length && !members.some((host) => memberOf(host)?.role === "leader");
  unsettled ||= hosts.some((host) => host.isRestarting("kubelet") && !missingDependency(host, "kubelet"));
  unsettled ||=
    hasApi && (story.isInstalling || awaitsLease(masters) || hosts.some((host) => awaitsNode(cluster, host)));
  return { until, reason: usual.until === undefined ? "restart" : usual.reason, unsettled };
}

const awaitsLease = (masters: readonly Host[]): boolean =>
  ELECTED_COMPONENTS.some((component) => {
    const candidates = masters.filter(({ processes }) => processes.has(component));
    return (
      candidates.length > 0 && !candidates.some((host) => viewMember(host, component, "leading") === true)
    );
  });

/** True if a worker's Node object has yet to catch up with the components that run. */
function awaitsNode(cluster: Cluster, { name, kind, processes }: Host): boolean {
  if (!runsWorkloads(kind, cluster.config.controlPlane) || !processes.has("kubelet")) return false;
  const node = cluster.recorded.nodes.get(name);
  if (node && !node.spec.podCIDR && isMissing(cluster, "kube-controller-manager")) return false;
  return (
    isNodeReady(node) !== processes.has("containerd") ||
    (isUninitialized(node) && !isMissing(cluster, "cloud-controller-manager"))
  );
}

/** Knows which captions predict a component's action in their second line, and marks those that it cannot take. */
import type { Cluster } from "../../cluster/cluster";
import type { Component } from "../../shared/contracts/components";
import { runsWorkloads } from "../../shared/contracts/machine-roles";
import { firstPart } from "../../shared/text/path";
import type { CaptionView, Obstacle } from "../model/captions";
import { ELECTED_COMPONENTS } from "../start-stop/component-state";
import type { ProcessTracker } from "../start-stop/process-tracker";
import { uidsIn } from "./beat-conditions";
import type { ClusterHealth } from "./cluster-health";
import { obstacleTo, ofController, type Need } from "./obstacles";

const SCHEDULER: Need = { component: "kube-scheduler" };
const ENDPOINTS = ofController("endpointslice");

const local = (component: Component, host: string): Need => ({ component, host, isLocal: true });

function kubeletsOf({ recorded, podRecorder }: Cluster, about: readonly string[]): Need[] {
  recorded.refresh();
  return uidsIn(about).flatMap((uid) => {
    const host = (recorded.podByUid(uid) ?? podRecorder?.records.get(uid)?.versions.last?.pod)?.spec.nodeName;
    return host ? { component: "kubelet", host } : [];
  });
}

/** A machine without power has no rules, and one without a Node has no pods. */
const proxiesOf = ({ kernel, config, recorded }: Cluster): Need[] =>
  [...kernel.network.hosts.values()].flatMap(({ name: host, kind, powered }) =>
    powered && runsWorkloads(kind, config.controlPlane) && recorded.nodes.get(host)
      ? { component: "kube-proxy", host }
      : [],
  );

function needsOfWorkload(cluster: Cluster, { key, values, about }: CaptionView): Need[] {
  if (key === "workload-made")
    return values.want === undefined ? [ofController(values.kind ?? ""), SCHEDULER] : [];
  if (key !== "deployment-image" && key !== "workload-updated") return [];
  const { update = "rolling", kind = "Deployment" } = values;
  if (update === "in-place") return kubeletsOf(cluster, about);
  const replacesPods = ["rolling", "rollback", "recreate", "partition"].includes(update);
  return replacesPods ? [ofController(kind), SCHEDULER] : [];
}

function needsOf(cluster: Cluster, caption: CaptionView): Need[] {
  const { key, values, about } = caption;
  switch (key) {
    case "pods-relabeled":
      return [
        // Each is a kind and a name.
        ...[values.releasedBy, values.adoptedBy]
          .flatMap((one) => one.split(" ", 1)[0] || [])
          .map(ofController),
        ...(values.leaves || values.joins ? [ENDPOINTS] : []),
      ];
    case "service-made":
      return values.selector ? [ENDPOINTS, ...proxiesOf(cluster)] : [];
    case "pods-unready":
      return [ENDPOINTS, ...proxiesOf(cluster)];
    case "endpoints-added":
    case "endpoints-removed":
    case "service-empty":
      return proxiesOf(cluster);
    case "deployment-scaled":
    case "workload-scaled":
      return values.override ? [ofController("horizontal-pod-autoscaler")] : [];
    case "namespace-ending":
      return [ofController("namespace")];
    case "pods-moved-on":
      return values.isBare ? [] : [{ component: "kube-controller-manager" }];
    case "node-tainted":
      return values.seconds === undefined ? [] : [ofController("taint-eviction")];
    case "disk-pressure":
      return values.on ? [ofController("node-lifecycle")] : [];
    case "pods-deleted":
      return values.seconds > 0 && !values.isNodeGone ? kubeletsOf(cluster, about) : [];
    case "config-edited":
    case "config-created":
      return values.asFile ? kubeletsOf(cluster, about) : [];
    case "pods-found":
      return values.nodes.map((host) => local("containerd", host));
    case "component-exited":
      return values.component === "kubelet" ? [] : [local("kubelet", values.host)];
    case "fault-began":
      return ["disk-full", "shutdown"].includes(values.fault)
        ? [local("kubelet", firstPart(values.target))]
        : [];
    case "you-added-worker":
      return [{ component: "kube-apiserver" }];
    case "you-stopped":
      return values.impact !== "outage" && ELECTED_COMPONENTS.includes(values.component)
        ? [{ component: values.component, successorOf: values.host }]
        : [];
    default:
      return needsOfWorkload(cluster, caption);
  }
}

/**
 * @param processes as of the caption
 * @param health undefined if the cluster has run on since then, so that only `processes` is known
 */
export function withObstacle(
  cluster: Cluster,
  caption: CaptionView,
  processes: ProcessTracker,
  health: ClusterHealth | undefined,
): CaptionView {
  if (caption.at < cluster.openedAt) return caption;
  const earlier = ({ component: name, host }: Need): Obstacle | undefined => {
    // The nodes of that time are not known.
    const place = name === "kube-proxy" ? undefined : host;
    return processes.isDown(name, place) ? { cause: "down", name, ...(place && { host: place }) } : undefined;
  };
  for (const need of needsOf(cluster, caption)) {
    const obstacle = health ? obstacleTo(cluster, health, need) : earlier(need);
    if (obstacle) return { ...caption, obstacle };
  }
  return caption;
}

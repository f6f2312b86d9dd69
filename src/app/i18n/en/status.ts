/** English messages for the health summary and story bar. */
import type { PodView } from "../../../scene/model/pods";
import type { Reasons, VolumeLocation } from "../../../scene/why/reasons";
import { plural } from "./plural";
import { blockerText, problems } from "./problems";

export const status = {
  services: {
    title: "Services",
    type: "Type",
    reaches: "Routes to",
    loadBalancer: "Load balancer",
    noMatch: "0 pods match",
    noneReady: "0 pods ready",
    endpoints: (count: number) => plural(count, "endpoint"),
    more: (count: number) => plural(count, "more Service"),
  },

  revisions: {
    short: { old: "old", new: "new" },
    long: { old: "old revision", new: "new revision" },
  },

  /** Short causes, on cards and on the map. */
  diagnosis: {
    staticPod: "static pod",
    noMirror: "The kubelet runs it from a manifest. It has no mirror pod in the API.",
    waiting: (blocker: NonNullable<PodView["blocker"]>) => `Waiting for ${blockerText(blocker)}`,
    orderedWait: ({ pod, action, waitsFor, until }: Reasons["ordered-wait"]) =>
      `${pod} ${action === "delete" ? "stays" : `is not ${action}d`} ` +
      `until ${pod === waitsFor ? "it" : waitsFor} is ${until}`,
    needsLabel: (labels: readonly string[]) => `Needs label ${labels.join(" or ")}`,
    volumeLocation: ({ scope, names }: VolumeLocation) => {
      // A zone's name often begins with the word.
      const area = names[0]?.startsWith(scope) ? "is in" : `is in ${scope}`;
      return `Volume ${scope === "node" ? "is on" : scope === "label" ? "needs label" : area} ${names.join(", ")}`;
    },
  },

  health: {
    building: (started: number, total: number): string =>
      started === 0 ? "Empty" : `${started} of ${total} started`,
    healthy: "Healthy",
    rejected: (count: number) => `${count} rejected`,
    updating: "Updating",
    more: (count: number) => `+${count} more`,
    consequence: "As a result:",
    omitted: (count: number) => `and ${count} more of this kind`,
    nodesDown: (count: number, undetected: number): string =>
      `${plural(count, "node")} down` +
      (undetected === 0
        ? ""
        : undetected === count
          ? ", but reported Ready"
          : `, ${undetected} still reported Ready`),
    nodesNotReady: (count: number) => `${count} nodes are NotReady`,
    brief: "Problem",
    componentsDown: (count: number) => `${count} components are down`,
    componentsFrozen: (count: number) => `${count} processes are frozen`,
    problems,
    label: "Health of the cluster",
    etcd: (up: number, total: number) => `etcd ${up} of ${total}`,
    writes: {
      ok: "accepts changes",
      electing: "etcd elects a leader",
      "no-quorum": "no quorum: writes fail",
      "no-space": "etcd is full: writes fail",
      "no-api": "the API is unavailable",
    },
    nodes: (ready: number, total: number) => `${ready} of ${total} nodes ready`,
  },

  story: {
    title: "Timeline",
    empty: "Nothing has happened yet.",
    emptyMachines: "These machines are not a cluster yet. Start the components in any order.",
    built: "The cluster was built.",
    welcome: "A simulated Kubernetes cluster.",
    hint: "Each green tile is a pod, a running copy of an app.",
    invitation: "Power off a machine, add a replica, or click any part.",
    layouts: {
      onPremises: {
        welcome: "This cluster runs on-premises.",
        hint: "It uses your own machines, and has no cloud controller manager.",
      },
      managed: {
        welcome: "The provider runs this control plane.",
        hint: "kubectl get nodes lists only your workers.",
      },
      oneMachine: {
        welcome: "This whole cluster runs on one machine.",
        hint: "It is like kind or minikube.",
      },
      shared: {
        welcome: "Your pods run beside the control plane.",
        hint: "No taint keeps your pods off the masters.",
      },
    },
    restored: (when: string) =>
      `Your cluster, as it was${when && ` on ${when}`}. Every pod is on its original node.`,
    how: "How?",
    steps: "Steps",
    position: (at: number, all: number, isOpen: boolean) => `Step ${at} of ${all}${isOpen ? " so far" : ""}`,
    course: "Start the course",
    continueWith: (title: string) => `Continue: ${title}`,
    continueCourse: "Continue the course",
    courseHint: "Units that build on each other",
    offers: "Suggested actions",
    differs: (time: string) =>
      `This session comes from another version of Kubarium. The replay differs from ${time} onward.`,
  },
};

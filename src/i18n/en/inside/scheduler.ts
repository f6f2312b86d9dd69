/** English messages for the scheduler's inside view. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

type ByPlugin<T> = Readonly<Record<string, T>>;

/** Each plugin that scores: its short name, and why its favourite wins. */
const scores: ByPlugin<readonly [string, string]> = {
  TaintToleration: ["taints", "it has fewer taints that the pod avoids"],
  NodeAffinity: ["labels", "it has labels that the pod prefers"],
  NodeResourcesFit: ["room", "it has more room left"],
  PodTopologySpread: ["spread", "the workload's pods are spread better that way"],
  InterPodAffinity: ["neighbours", "the pod prefers the neighbours there"],
  NodeResourcesBalancedAllocation: ["balance", "CPU and memory fill more evenly there"],
  ImageLocality: ["image", "it has the image already"],
};

const filters: ByPlugin<string> = {
  cpu: "CPU",
  memory: "memory",
  NodeUnschedulable: "cordon",
  NodeName: "name",
  TaintToleration: "taint",
  NodeAffinity: "affinity",
  NodePorts: "port",
  NodeResourcesFit: "room",
  VolumeRestrictions: "volume",
  NodeVolumeLimits: "volume",
  VolumeBinding: "volume",
  VolumeZone: "zone",
  DynamicResources: "device",
  PodTopologySpread: "spread",
  InterPodAffinity: "affinity",
};

export const scheduler = {
  stations: {
    queue: { title: "Waiting", term: "active queue" },
    filter: { title: "Filter", term: "does it fit?" },
    score: { title: "Score", term: "which is best?" },
    bind: { title: "Bind", term: "write it" },
  },
  queues: {
    backoff: { title: "Again soon", term: "back-off" },
    unschedulable: { title: "Fits nowhere", term: "unschedulable" },
  },
  scores,
  filters,
  empty: "no pod",
  fits: "fits",
  chosen: "chosen",
  nominated: "nominated",
  allEqual: "the same points as the others",
  onlyOne: "the only one: no points needed",
  nodes: (count: number, areMasters: boolean) => plural(count, areMasters ? "master" : "node"),
  moreNodes: (count: number) => plural(count, "more node"),
  asks: (what: string) => (what === "" ? "asks for nothing" : `asks for ${what}`),
  free: (free: string, all: string, isOne: boolean) =>
    isOne ? `${free} of ${all} free` : `at most ${free} free`,
  rounds: "Decisions",
  none: "no node",
  said: {
    idle: markedCaption(
      "The scheduler *waits for a pod* without a node.",
      "Scale a workload up to give it one.",
    ),
    queue: (pod: string, attempt: number) =>
      markedCaption(
        attempt === 1 ? `*${pod}* has no node yet.` : `*${pod}* still has no node. This is try ${attempt}.`,
        "The scheduler takes one pod at a time, the highest priority first.",
      ),
    filter: (fit: number, all: number, hint: string) =>
      markedCaption(
        fit === 0
          ? "The pod fits *no node*."
          : `It finds *${fit} of ${plural(all, "node")}* where the pod fits.`,
        hint,
      ),
    hints: {
      requests: "The scheduler adds up what pods ask for. It never looks at what they use.",
      masters: "A taint keeps ordinary pods off the masters, so that the control plane has room.",
      other: "A node is out as soon as one filter says no.",
    },
    wins: (node: string, why: string) =>
      markedCaption(
        `*${node}* wins: ${why}.`,
        "Each rule gives up to 100 points, times its weight. Rules that rate all nodes alike are hidden.",
      ),
    tie: (node: string) =>
      markedCaption(`The best nodes are equal. Chance picks *${node}*.`, "They have the same points."),
    volumes: markedCaption("The pod *waits for its volumes*.", "It is bound once they are there."),
    sent: markedCaption(
      "The binding *waits for the API server*.",
      "The scheduler already counts the pod on that node.",
    ),
    written: (node: string) =>
      markedCaption(
        `It writes *${node}* into the pod, and is done.`,
        "The scheduler starts nothing. That node's kubelet does.",
      ),
    failed: (error: string) => markedCaption("The binding *failed*. The pod has no node yet.", error),
    preempts: (node: string, victims: number, names: string) =>
      markedCaption(
        `It *makes room* on ${node}: ${plural(victims, "pod")} must go.`,
        `Lower priority: ${names}. This is preemption.`,
      ),
    waits: (pod: string) =>
      markedCaption(
        `${pod} stays *Pending*.`,
        "It is tried again when something changes that may help, such as a new node.",
      ),
  },
};

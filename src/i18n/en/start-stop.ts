/** English captions for Start, Stop and a cluster's first boot. */
import type {
  ComponentInstance,
  ExitReason,
  SimpleStartEffect,
  StartEffect,
  StartStopMessages,
  StopEffect,
  UserRoute,
} from "../../scene/start-stop/types";
import type { Component } from "../../shared/contracts/components";
import { nameList } from "../name-list";

export type StartStopFormatters = {
  readonly [K in keyof StartStopMessages]: (values: StartStopMessages[K]) => readonly [string, string];
};

export type ComponentTexts = Readonly<
  Record<Component, readonly [name: string, started: string, stopped: string]>
>;

const listed = nameList("and");

const COMPONENTS: ComponentTexts = {
  etcd: [
    "etcd",
    "It stores all that the cluster knows.",
    "Nothing can be saved. Running containers keep running.",
  ],
  "kube-apiserver": [
    "the API server",
    "All others read and write etcd through it.",
    "Nobody can read or change objects. Running containers keep running.",
  ],
  "kube-controller-manager": [
    "the controllers",
    "They look for what is desired and still missing.",
    "Nobody creates missing pods or notices dead nodes. Running pods keep running.",
  ],
  "kube-scheduler": [
    "the scheduler",
    "It looks for pods that have no node.",
    "New pods get no node. Running pods keep running.",
  ],
  "cloud-controller-manager": [
    "the cloud controller manager",
    "It sets up nodes and load balancers with the cloud.",
    "New nodes and load balancers must wait. Existing ones keep working.",
  ],
  containerd: [
    "containerd",
    "The kubelet can start containers with it.",
    "No container can start there. Running ones keep running.",
  ],
  kubelet: [
    "the kubelet",
    "It reports its machine to the API server.",
    "The machine sends no heartbeats and starts no pods. Running containers keep running.",
  ],
  "kube-proxy": [
    "kube-proxy",
    "It writes the rules that lead from a Service to its pods.",
    "Rules that it wrote stay and keep working. Nobody updates them.",
  ],
};

const STARTS: Readonly<Record<Exclude<SimpleStartEffect, "works">, string>> = {
  joins: "The others are a majority already. It copies their data.",
  "no-etcd": "It cannot work yet: no etcd runs on its machine.",
  "no-quorum": "It cannot work yet: etcd has no majority.",
  "no-api": "Nothing changes yet: no API server is ready.",
  "no-containerd": "It exits at once, because containerd does not run. systemd retries every 10 s.",
  "no-kubelet": "It waits for a kubelet to ask for containers.",
  "no-controllers": "So far it is only a DaemonSet: no controller creates its pods.",
  "no-pod-cidr":
    "It registers its machine. A new node is not Ready until the controllers give it pod addresses.",
  "no-scheduler": "Its pods must wait: no scheduler gives them their nodes.",
  "no-worker": "That does not help yet: no worker runs a kubelet.",
};

const STOPS: Readonly<Record<Exclude<StopEffect, "outage">, string>> = {
  failover: "Another master takes over when the lease is free. Running pods keep running.",
  redundant: "Another master does this job, so the cluster keeps working.",
  "majority-left": "The others are still a majority. An API server on this machine cannot work without it.",
};

const EXITS: Readonly<Record<ExitReason, readonly [string, string]>> = {
  "no-etcd": ["exits: etcd did not answer for 20 s", "The kubelet restarts it."],
  "back-off": ["exits again without etcd", "CrashLoopBackOff: the kubelet waits longer before each restart."],
  "no-containerd": ["exits: containerd does not run", "systemd retries every 10 s."],
  lease: ["exits: it cannot renew its lease", "The kubelet restarts it."],
};

const FIRST_USERS: Readonly<Record<UserRoute, readonly [string, string]>> = {
  node: [
    "The first user gets an answer.",
    "The request reached a node, and kube-proxy’s rules led it to a pod.",
  ],
  "load-balancer": [
    "Users reach web through its load balancer.",
    "It forwards each request to a node, and kube-proxy’s rules route it to a pod.",
  ],
};

export const TAINTS = {
  uninitialized: "Its taint “uninitialized” keeps pods away until the cloud controller manager removes it.",
  "not-ready": "Its taint “not-ready” keeps pods away until the controllers remove it.",
  "control-plane": "It runs the control plane.",
} as const;

export const instanceName = ({ component, host }: ComponentInstance): string =>
  `${COMPONENTS[component][0]} ${host === "" ? "for all nodes" : `on ${host}`}`;

function startDetail(values: ComponentInstance & StartEffect): string {
  switch (values.effect) {
    case "works":
      return COMPONENTS[values.component][1];
    case "minority":
      return `${values.alive} of ${values.members} members: that is no majority, so no leader is elected.`;
    case "majority":
      return `${values.alive} of ${values.members} members are a majority: they can elect a leader.`;
    case "standby":
      return `Only one may lead. ${values.leader} has the lease, so this one waits.`;
    default:
      return STARTS[values.effect];
  }
}

export const startStopCaptions: StartStopFormatters = {
  "you-started": (values) => [`You started ${instanceName(values)}.`, startDetail(values)],
  "you-stopped": (values) => [
    `You stopped ${instanceName(values)}.`,
    values.impact === "outage" ? COMPONENTS[values.component][2] : STOPS[values.impact],
  ],
  "kube-proxy-failed": ({ starts, status }) => [
    `kube-proxy was not ${starts ? "started" : "stopped"}: ` +
      (status === 0 ? "no API server answered." : `the API server answered with error ${status}.`),
    "It is a DaemonSet, an object in the API. Try again when the API works.",
  ],
  "component-exited": ({ component, host, exit }) => [
    `${component} on ${host} ${EXITS[exit][0]}.`,
    EXITS[exit][1],
  ],
  "component-recovered": ({ component, host, needs }) => [
    `${component} on ${host} is restarted.`,
    `This time ${needs} is there.`,
  ],
  "addons-installed": ({ names }) => [
    `The API server answers: the installer applies the add-ons` +
      `${names.length > 0 ? ` and ${listed(names, "Deployments")}` : ""}.`,
    "They begin as records in etcd.",
  ],
  "node-initialized": ({ hosts }) => [
    `The taint “uninitialized” is removed from ${listed(hosts, "nodes")}.`,
    "It kept pods away.",
  ],
  "users-unserved": () => [
    "Users try, but none gets in yet.",
    "Without kube-proxy, no rule leads them to a pod.",
  ],
  "first-user-served": ({ through = "node" }) => FIRST_USERS[through],
};

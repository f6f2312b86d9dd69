/** English messages for the "Why" view. */
import type { ActKey, Relation } from "../../scene/inspection/inspect-types";
import type { PolicyPeerView, Reasons } from "../../scene/why/reasons";
import type { CaptionKey } from "../../scene/narration/caption-messages";
import type { Component } from "../../shared/contracts/components";
import { nameList } from "../name-list";
import { bytesText, coresText, spanText } from "../units";
import { instanceName } from "./start-stop";
import { plural } from "./plural";
import { story, type CaptionFormatter } from "./story";
import { logs } from "./logs";

export interface WhyMessages {
  readonly acts: Readonly<Record<ActKey, (first: string, second: string) => string>>;
  /** What stands before something that is over. */
  readonly last: (ago: string) => string;
  readonly relations: Readonly<Record<Relation[0], string>>;
  readonly none: string;
  readonly logs: typeof logs;
  readonly rawFields: string;
  readonly idle: string;
  readonly reasons: { readonly [K in keyof Reasons]: (values: Reasons[K]) => string };
  /** Replaces "it" in a reason with the pod's name. */
  readonly ofPod: (sentence: string, pod: string) => string;
  /** Root cause clauses for `because`. Only captions that can explain a pod have one. */
  readonly beginnings: { readonly [K in CaptionKey]?: CaptionFormatter<K, string> };
  /** "Because you pulled the plug of worker-2, 6 min ago." */
  readonly because: (beginning: string, ago: string) => string;
  readonly nothing: string;
  readonly policies: string;
  readonly chain: string;
  readonly noChain: string;
  readonly verdicts: string;
  readonly you: string;
  readonly on: (process: string, host: string) => string;
  readonly built: string;
  readonly later: (span: string) => string;
  readonly nodes: (count: number) => string;
}

const times = (count: number): string => (count === 1 ? "once" : count === 2 ? "twice" : `${count} times`);
const span = (seconds: number): string => spanText(seconds * 1e6);
const retry = (seconds: number): string => (seconds > 0 ? ` Next try in ${seconds} s.` : "");
const because = (message: string): string => (message === "" ? "." : `: ${message}`);

const one = (names: readonly string[], verb: string, verbs: string): string =>
  names.length === 1 ? `policy ${names[0]} ${verb}` : `policies ${and(names)} ${verbs}`;
const and = (names: readonly string[]): string =>
  names.length < 2 ? (names[0] ?? "") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;

/** Whom a rule is about. */
function peerText({ pods, namespaces, block, except = [] }: PolicyPeerView): string {
  if (block !== undefined)
    return `${block.includes("/") ? "addresses in " : ""}${block}${except.length > 0 ? ` but ${and(except)}` : ""}`;
  const who = pods === "" ? "all pods" : `pods with ${pods}`;
  if (namespaces === undefined) return `${who} of its own namespace`;
  return namespaces === "" ? `${who} of any namespace` : `${who} in namespaces with ${namespaces}`;
}

const peersText = (peers: readonly PolicyPeerView[]): string => and(peers.map(peerText));

const MISSING: Readonly<Record<Component, string>> = {
  etcd: "No etcd runs: the cluster cannot store anything.",
  "kube-apiserver": "No API server runs: nobody can read or change objects.",
  "kube-controller-manager": "No controllers run: nobody creates pods, or lists them for a Service.",
  "kube-scheduler": "No scheduler runs: nobody chooses a node for a pod.",
  "cloud-controller-manager": "No cloud controller manager runs: nobody asks the cloud for a load balancer.",
  containerd: "No worker runs containerd: none can start a container.",
  kubelet: "No worker runs a kubelet: none can take a pod.",
  "kube-proxy": "No kube-proxy runs: nobody writes the rules that lead from a Service to its pods.",
};

const reasons: WhyMessages["reasons"] = {
  "no-power": ({ host }) => `${host} has no power.`,
  "cut-off": ({ host }) => `${host} is cut off from all others.`,
  barred: ({ host }) => `The firewall of ${host} does not let it reach the API.`,
  fault: ({ fault, target, seconds }) =>
    fault === "clock-skew"
      ? `The clock of ${target} is ${span(Math.abs(seconds))} ${seconds > 0 ? "ahead" : "behind"}.`
      : [story.tellings["fault-began"]({ fault, target })].flat().join(" "),
  "slow-disk": ({ host, times: count }) => `The disk of ${host} is ${count} times as slow as it should be.`,
  "bad-link": ({ host, ms, percent }) =>
    `Between ${host} and the API, ` +
    (percent > 0 ? `${percent} % of the packets are lost.` : `each packet takes ${ms} ms longer.`),
  "process-down": ({ host, process }) => `${process} does not run on ${host}.`,
  "process-starting": ({ host, process }) => `${process} is starting on ${host}.`,
  "not-started": ({ host, process }) => `${process} does not run on ${host} until somebody starts it.`,
  "exits-without": ({ host, process, dependency }) =>
    `${process} on ${host} exits after each start: ${dependency} does not run there.`,
  "back-off": ({ process, seconds }) => `The kubelet waits before it restarts ${process}.${retry(seconds)}`,

  "component-missing": ({ component }) => MISSING[component],
  "no-quorum": ({ alive, members }) =>
    `etcd has no majority (${alive} of ${members}): nobody can write anything. Most reads fail, too.`,
  "master-joining": ({ host }) => `${host} is joining the control plane. kubeadm starts its components.`,
  "master-leaving": ({ host }) => `${host} is being removed from the cluster.`,
  "etcd-learner": ({ percent }) =>
    `This machine’s etcd is a learner with ${percent} % of the log. It has no vote until it is promoted.`,
  "etcd-starting": () => "etcd is starting.",
  "no-space": () =>
    "etcd is full (NOSPACE): nothing new is saved. Compact it, defragment it and disarm the alarm.",
  "no-api": () => "No API server can be reached.",

  "not-recorded": () => "etcd has no record of it.",
  forgotten: () => "Records from so long ago are not kept.",
  ending: ({ seconds }) =>
    seconds > 0 ? `It was told to end, and has ${seconds} s left for that.` : "It was told to end.",
  "ending-unheard": ({ host }) =>
    `It was told to end, but ${host} is silent: nobody can say whether it has ended.`,
  "ending-unready": ({ host }) => `It was told to end, but ${host} is not ready and has not ended it yet.`,
  "tolerates-unready": ({ host, seconds }) =>
    `${host} says that it is not ready. Unless that changes, this pod is evicted in ${seconds} s.`,
  "ended-by-kubelet": ({ message }) =>
    `Its kubelet has stopped it, and it stays listed as Failed${because(message)}`,
  "too-big": ({ resource, needs, free, node }) => {
    const amount = resource === "cpu" ? coresText : bytesText;
    const what = resource === "cpu" ? "CPU" : "memory";
    return `It needs ${amount(needs)} ${what}. The most that is free is ${amount(free)}, on ${node}.`;
  },
  "fits-nowhere": ({ message }) => `No node fits${because(message)}`,
  "not-looked-at": () => "The scheduler has not looked at it yet.",
  "other-scheduler": ({ name }) => `It asks for the scheduler ${name}. None of that name has placed it.`,
  gated: ({ name }) => `No scheduler looks at it until somebody removes its gate ${name}.`,
  tolerates: ({ host, seconds }) =>
    seconds > 0
      ? `${host} is silent. If it does not come back within ${seconds} s, this pod is evicted.`
      : `${host} has been silent for too long: this pod is evicted.`,
  "no-image": ({ image, seconds }) => `The registry has no image ${image}.${retry(seconds)}`,
  "image-fails": ({ image, message, seconds }) =>
    `The image ${image} cannot be pulled${because(message)}${retry(seconds)}`,
  crashes: ({ times: count, code, ended, seconds, initContainer }) =>
    code === 0
      ? `Its program ended ${times(count)} without an error. The restart policy starts it again.${retry(seconds)}`
      : `${initContainer === undefined ? "It" : `Its init container ${initContainer}`} crashed ${times(count)}: ` +
        `${ended === "" || ended === "Error" ? "" : `${ended}, `}exit code ${code}.${retry(seconds)}`,
  "init-runs": ({ name }) => `Its init container ${name} has not ended yet`,
  "last-words": ({ text }) => `Its log ends with “${text}”`,
  "cannot-start": ({ reason, message }) => `Its container cannot start, ${reason}${because(message)}`,
  starting: ({ host }) => `${host} is still pulling its image or starting its containers.`,
  probe: ({ message }) => message,
  "not-ready": ({ message }) => `It is not ready${because(message)}`,
  failed: ({ reason, message }) => `It has failed${reason && `, ${reason}`}${because(message)}`,
  done: () => "It has done its work.",

  kept: ({ kind, name, want }) =>
    kind === "DaemonSet"
      ? `Because ${name} wants one on every node.`
      : kind === "Job"
        ? `Because the Job ${name} has work for it.`
        : `Because you asked for ${plural(want, "pod", "pods")} of ${name}.`,
  static: ({ host }) => `Because a file on ${host} describes it: the kubelet there keeps it running.`,
  "custom-owner": ({ kind, name }) =>
    `It belongs to the ${kind} ${name}. How many pods there are is up to that kind’s controller.`,
  "by-controller": ({ kind, name }) =>
    `Because your controller created the ${kind} ${name}, without an owner.`,
  yours: () => "Because you created it. If it goes, nobody replaces it.",

  owned: ({ kind, name }) => `The ${kind} ${name} owns it. When all its owners are gone, it is deleted.`,
  "owner-gone": ({ kind, name }) =>
    `Its owner, the ${kind} ${name}, is gone. That is work for the garbage collector.`,
  "no-object": ({ kind, name }) => `There is no ${kind} ${name}.`,
  unowned: () => "It has no owner. It stays until somebody deletes it.",
  finalizers: ({ text }) => `It was deleted, and waits for its finalizers: ${text}.`,
  "names-missing": ({ kind, name }) => `It names the ${kind} ${name}, which does not exist.`,
  "matches-none": ({ selector }) => `No pod fits its selector ${selector || "{}"}.`,
  "used-by": ({ pods }) => (pods === 1 ? "One pod uses it." : `${pods} pods use it.`),

  paused: () => "The rollout is paused.",
  rolling: ({ held, minAvailable, maxTotal }) => {
    const keeps = `At least ${minAvailable} must be available, so the old pods stay`;
    if (held === "old") return `${keeps}.`;
    const stops = `t most ${maxTotal} may exist, so new ones must wait.`;
    return held === "new" ? `A${stops}` : `${keeps}; a${stops}`;
  },
  "not-made": ({ message }) => `Its pods cannot be created${because(message)}`,
  lacks: ({ ready, want, pod }) => `${ready} of ${want} are ready${pod && `; ${pod} is not`}.`,
  "as-declared": ({ name, want }) => `${name} is as desired: ${want} of ${want} ready.`,

  "no-claim": ({ name }) => `It waits for a claim ${name}, which does not exist.`,
  unbound: ({ name, message }) => `The claim ${name} has no volume yet${because(message)}`,
  attaching: ({ name, host }) => `The disk of ${name} is on its way to ${host}.`,
  "attached-elsewhere": ({ name, host }) =>
    `The disk of ${name} is still attached to ${host}. It can be attached to only one machine at a time.`,
  "volume-free": ({ name }) => `No pod uses ${name}. Its data stays for the next one.`,
  "volume-used": ({ name, pod, host }) => `${pod} on ${host} uses ${name}.`,

  "selects-none": ({ selector }) => `It selects no pod: none has ${selector}.`,
  "selects-unready": ({ selector, pods }) =>
    `It has no pod for its requests: ${
      pods === 1 ? `the only pod with ${selector}` : `none of the ${pods} pods with ${selector}`
    } is ${pods === 1 ? "not " : ""}ready.`,
  "selects-nothing": () => "It selects no pods by itself: somebody else writes its endpoints.",
  "balancer-pending": () => "Only a node port works so far. The cloud is still setting up the load balancer.",
  "no-address": () => "The cloud has not given it an address yet.",
  serves: ({ selector, ready }) =>
    `It sends requests to ${ready} ready ${ready === 1 ? "pod" : "pods"} with ${selector}.`,

  "no-controller": ({ name }) =>
    `No controller takes care of it${name && ` (class ${name})`}. Install one, and it gets an address.`,
  "unmodelled-controller": ({ name }) =>
    `Its controller${name && ` (${name})`} is not simulated here, so no request gets through. ` +
    "In a real cluster it may work.",
  "no-class": () => "It names no class, and there is no default class: every controller ignores it.",
  "unknown-class": ({ name }) => `There is no class ${name}: every controller ignores it.`,
  "address-soon": () =>
    "Its controller knows it. Once the controller has an address, it passes that on within a minute.",
  "leads-nowhere": ({ place, message }) => `Requests for ${place} get the error 503${because(message)}`,
  "in-its-words": ({ message }) => `Its controller says: ${message}`,
  "leads-on": ({ address }) => `You can reach it at ${address}, and all its Services exist.`,

  "stand-in": () =>
    "A stand-in runs here. It passes checks that the real program may fail: runAsNonRoot, probes of files and of " +
    "nearly any path, and scrapes by Prometheus.",

  stopped: ({ way, from, to, port, policies }) =>
    port === 53 && way === "out"
      ? `${from} cannot look up names: ${one(policies, "does", "do")} not let it ask the DNS.`
      : `${from} does not reach ${to} on port ${port}: ${one(policies, "does", "do")} not let it ${way}.`,
  "would-need": ({ way, pod, peers, on }) =>
    `For that, a policy for ${pod} would have to ${way === "in" ? "let in" : "let it out to"} ` +
    `${peersText(peers)}, on port ${on}.`,
  masqueraded: () =>
    "When a request comes in through another node, it has the address of that node, not of the user.",
  "shut-out": ({ name, policies }) =>
    `${name} is closed to users: ${one(policies, "does", "do")} not let them in.`,
  guarded: ({ way, policies }) =>
    `${one(policies, "decides", "decide").replace(/^p/, "P")} ` +
    `${way === "in" ? "who can reach it" : "whom it can reach"}.`,
  "policy-selects": ({ selector, pods }) =>
    `It is about ${selector === "" ? "all pods of its namespace" : `the pods with ${selector}`}: ` +
    `${pods === 0 ? "there is none" : pods === 1 ? "one" : pods} at the moment.`,
  "policy-silent": ({ way }) =>
    way === "in" ? "It does not limit who may come in." : "It does not limit where they may go.",
  "policy-shuts": ({ way }) => (way === "in" ? "Nobody may come in." : "They may not send anything."),
  "policy-lets": ({ way, peers, ports }) => {
    const where = ports.length === 0 ? "" : `, on ${ports.length === 1 ? "port" : "ports"} ${and(ports)}`;
    if (way === "in") return `May come in: ${peers.length === 0 ? "everybody" : peersText(peers)}${where}.`;
    return `They may go to ${peers.length === 0 ? "everybody" : peersText(peers)}${where}.`;
  },

  "not-joined": ({ host }) => `${host} has not joined the cluster: there is no Node of that name.`,
  silent: ({ host, seconds }) =>
    `${host} has sent no heartbeat; it has counted as NotReady for ${span(seconds)}.`,
  unready: ({ host, message }) => `${host} is not ready${because(message)}`,
  "disk-pressure": ({ host }) =>
    `${host} reports DiskPressure and takes no new pods. By default that ends 5 minutes after there is space again.`,
  "no-pod-cidr": ({ host }) => `${host} has no addresses for pods: no controllers run to give it some.`,
  uninitialized: ({ host }) =>
    `${host} has the taint “uninitialized”. It keeps pods away until the cloud controller manager removes it.`,
  cordoned: ({ host }) => `${host} is cordoned: it takes no new pods.`,
  "believed-ready": ({ host }) => `The cluster still believes that ${host} is ready.`,
  "node-fine": ({ host, seconds }) => `${host} has been ready for ${span(seconds)}.`,

  leads: ({ process }) => `This ${process} leads. The others take over if it becomes silent.`,
  "stands-by": ({ process, leader }) => `It stands by: the ${process} on ${leader} leads.`,
  runs: ({ process, seconds }) => `${process} has been running for ${span(seconds)}.`,
  "no-answer": ({ error }) => `Your last request got no answer${because(error)}`,
  refused: ({ status, message }) => `Your last request was refused, ${status}${because(message)}`,
  answered: () => "Your last request was answered.",
  "users-fail": ({ percent, error }) => `${percent} % of the requests fail${because(error)}`,
  "no-requests": () => "Users send no requests at the moment.",
  "users-served": () => "All requests are answered.",
};

const beginnings: WhyMessages["beginnings"] = {
  "you-stopped": (values) => `you stopped ${instanceName(values)}`,
  "you-cut-power": ({ host }) => `you pulled the plug of ${host}`,
  "you-removed-master": ({ host }) => `you removed ${host}`,
  "you-removed-worker": ({ host }) => `you removed ${host}`,
  "power-lost": ({ host }) => `${host} lost its power`,
  "cut-off": ({ host }) => `${host} was cut off`,
  "node-silent": ({ host }) => `${host} became silent`,
  "deployment-made": ({ name, want }) => `you asked for ${plural(want, "pod", "pods")} of ${name}`,
  "deployment-scaled": ({ name, want }, byAutoscaler) =>
    `${byAutoscaler ? "the autoscaler" : "you"} asked for ${plural(want, "pod", "pods")} of ${name}`,
  "deployment-image": ({ name, images }) => `${name} got the image ${images}`,
  "pods-deleted": ({ pods, byYou, byController }) =>
    `${byYou ? "you" : byController ? "your controller" : "the cluster"} deleted ${nameList("and")(pods, "pods")}`,
};

const acts: WhyMessages["acts"] = {
  started: () => "It started.",
  elected: () => "It became the leader.",
  resigned: () => "It stopped leading.",
  created: (object) => `It created ${object}.`,
  updated: (object) => `It updated ${object}.`,
  deleted: (object) => `It deleted ${object}.`,
  accepted: (object) => `It wrote a change of ${object} to etcd.`,
  stored: (object) => `It stored a change of ${object}.`,
  reported: (object) => `It reported the state of ${object}.`,
  placed: (pod, node) => `It placed ${pod} on ${node}.`,
  unplaced: (pod) => `It found no node for ${pod}.`,
  "container-start": (pod) => `It started a container of ${pod}.`,
  "container-exit": (pod) => `It saw a container of ${pod} end.`,
  rules: () => "It updated the network rules of its node.",
  healthy: (host) => `It found that ${host} can take requests.`,
  unhealthy: (host) => `It found that ${host} cannot take requests.`,
  balanced: (service, ip) => `It set up a load balancer for ${service} at ${ip}.`,
  forwarded: (from, to) => `It passed a request from ${from} to ${to}.`,
  endpoints: () => "Its list of pods changed.",
};

export const why: WhyMessages = {
  acts,
  last: (ago) => `Last, ${ago} ago:`,
  relations: {
    owner: "Owner",
    selector: "Selector",
    clusterIP: "Cluster address",
    external: "External address",
    ports: "Ports",
    endpoints: "Ready endpoints",
  },
  none: "none",
  logs,
  rawFields: "Technical details",
  idle: "nothing to do",
  reasons,
  ofPod: (sentence, pod) => sentence.replace(/^It(?= )/, pod).replace("this pod", pod),
  beginnings,
  because: (beginning, ago) => `Because ${beginning}, ${ago} ago.`,
  nothing: "No problem is known.",
  policies: "NetworkPolicies:",
  chain: "How it came to this",
  noChain: "The story no longer has what led to this.",
  verdicts: "Why not these nodes",
  you: "you",
  on: (process, host) => `${process} on ${host}`,
  built: "at the beginning",
  later: (span) => `${span} later`,
  nodes: (count) => (count === 1 ? "1 node" : `${count} nodes`),
};

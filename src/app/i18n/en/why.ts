/** English messages for the "Why" view. */
import type { ActKey, Relation } from "../../../scene/inspection/inspect-types";
import type { PolicyPeerView, Reasons } from "../../../scene/why/reasons";
import type { CaptionKey } from "../../../scene/narration/caption-messages";
import type { Component } from "../../../shared/contracts/components";
import { nameList } from "../name-list";
import { deletionWait, drainWait } from "./endings";
import { spanText } from "../units";
import { instanceName } from "./start-stop";
import { baseName } from "../../../shared/text/path";
import { httpErrorText } from "./problems";
import { denialReason } from "./policy-denial";
import { scalingDecisionText } from "./scaling-decision";
import { plural } from "./plural";
import { story, type CaptionFormatter } from "./story";
import { problems } from "./problems";
import { status } from "./status";
import { storageProblems } from "./storage-captions";
import { logs } from "./logs";
import { accessReasons } from "./why-access";
import { because, containerReasons, retry } from "./why-container";
import { and, sharedReasons } from "./diagnosis";
import { links } from "./links";
import { causeAndCheck, checkText } from "../link-lines";
import { captionAdvice } from "./caption-advice";
import { obstacleText } from "./obstacles";

export interface WhyMessages {
  readonly acts: Readonly<Record<ActKey, (first: string, second: string) => string>>;
  /** The prefix of a past activity. */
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
  /** "Because you powered off worker-2, 6 min ago." */
  readonly because: (beginning: string, ago: string) => string;
  readonly nothing: string;
  readonly cause: string;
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

const span = (seconds: number): string => spanText(seconds * 1e6);

const one = (names: readonly string[], verb: string, verbs: string): string =>
  names.length === 1 ? `policy ${names[0]} ${verb}` : `policies ${and(names)} ${verbs}`;

/** Describes the peer of a NetworkPolicy rule. */
function peerText({ pods, namespaces, block, except = [] }: PolicyPeerView): string {
  if (block !== undefined)
    return `${block.includes("/") ? "addresses in " : ""}${block}${except.length > 0 ? ` except ${and(except)}` : ""}`;
  const who = pods === "" ? "all pods" : `pods with ${pods}`;
  if (namespaces === undefined) return `${who} in its own namespace`;
  return namespaces === "" ? `${who} in any namespace` : `${who} in namespaces with ${namespaces}`;
}

const peersText = (peers: readonly PolicyPeerView[]): string => and(peers.map(peerText));

const MISSING: Readonly<Record<Component, string>> = {
  etcd: "etcd is not running, so the cluster cannot store anything.",
  "kube-apiserver": "No API server is running, so objects cannot be read or changed.",
  "kube-controller-manager": "No controllers are running, so no pods or endpoints are created.",
  "kube-scheduler": "No scheduler is running, so pods are not assigned to nodes.",
  "cloud-controller-manager": "No cloud controller manager is running, so no load balancer is created.",
  containerd: "No worker runs containerd, so containers cannot start.",
  kubelet: "No worker runs a kubelet, so pods cannot start.",
  "kube-proxy": "kube-proxy is not running, so no routing rules are written for Services.",
};

const listed = nameList("and");
/** A cluster can have many zones. */
const MAX_PLACES = 3;

function pinnedVolumeText({ claim, scope, names, others }: Reasons["volume-pinned"]): string {
  const where =
    scope === "label"
      ? `needs a node with ${names.join(" or ")}`
      : `is ${scope === "node" ? "on" : "in"} the ${scope}${names.length > 1 ? "s" : ""} ${and(names)}`;
  const nodes = others.slice(0, MAX_PLACES).map(({ place, nodes }) => {
    const subject = nodes.length === 1 ? `The node ${nodes[0]} is` : `${listed(nodes, "nodes")} are`;
    return ` ${subject} in ${place || `no ${scope}`}.`;
  });
  const more =
    others.length > MAX_PLACES
      ? ` Others are in ${plural(others.length - MAX_PLACES, `more ${scope}`)}.`
      : "";
  return `The volume of the claim ${claim} ${where}.${nodes.join("")}${more}`;
}

const reasons: WhyMessages["reasons"] = {
  ...accessReasons,
  "no-power": ({ host }) => `${host} has no power.`,
  "cut-off": ({ host }) => `${host} is cut off from all other machines.`,
  "link-cut": ({ host, machines }) =>
    `The network between ${host} and ${listed(machines, "other machines")} is cut.`,
  "cloud-outage": () => "The cloud provider's API is down.",
  barred: ({ host }) => `The firewall on ${host} blocks access to the API server.`,
  fault: ({ fault, target, seconds }) =>
    fault === "clock-skew"
      ? `The clock of ${target} is ${span(Math.abs(seconds))} ${seconds > 0 ? "ahead" : "behind"}.`
      : [story.captions["fault-began"]({ fault, target })].flat().join(" "),
  "slow-disk": ({ host, times: count }) => `The disk of ${host} is ${count} times slower than normal.`,
  "bad-link": ({ host, ms, percent }) =>
    `Between ${host} and the API, ` +
    (percent > 0 ? `${percent} % of the packets are lost.` : `each packet is delayed by ${ms} ms.`),
  "process-down": ({ host, process }) => `${process} is not running on ${host}.`,
  "process-starting": ({ host, process }) => `${process} is starting on ${host}.`,
  "not-started": ({ host, process }) => `${process} is stopped on ${host} until you start it.`,
  "exits-without": ({ host, process, dependency }) =>
    `${process} on ${host} exits after each start: ${dependency} is not running there.`,
  "back-off": ({ process, seconds }) => `The kubelet waits before it restarts ${process}.${retry(seconds)}`,

  "component-missing": ({ component }) => MISSING[component],
  obstacle: ({ obstacle }) => obstacleText(obstacle),
  "no-quorum": ({ alive, members }) =>
    `etcd has no quorum (${alive} of ${members}): all writes and most reads fail.`,
  "master-joining": ({ host }) => `${host} is joining the control plane. kubeadm starts its components.`,
  "master-leaving": ({ host }) => `${host} is being removed from the cluster.`,
  "etcd-learner": ({ percent }) =>
    `This machine’s etcd is a learner with ${percent} % of the log. It has no vote until it is promoted.`,
  "etcd-starting": () => "etcd is starting.",
  "no-space": () =>
    "etcd is full (NOSPACE): writes fail until the alarm is disarmed. " +
    "Check whether compaction and defragmentation free enough space.",
  "no-api": () => "No API server can be reached.",

  "not-recorded": () => "The object does not exist in etcd.",
  forgotten: () => "Records from this time are no longer available.",
  ending: ({ seconds }) =>
    seconds > 0 ? `It is terminating, with ${seconds} s of its grace period left.` : "It is terminating.",
  "ending-unheard": ({ host }) =>
    `It is terminating, but ${host} is unreachable and cannot confirm that it has stopped. ${deletionWait}`,
  "ending-unready": ({ host }) => `It is terminating, but ${host} is not ready and has not stopped it yet.`,
  "tolerates-unready": ({ host, seconds }) =>
    `${host} reports that it is not ready. Unless that changes, this pod is evicted in ${seconds} s.`,
  "ended-by-kubelet": ({ message }) =>
    `Its kubelet has stopped it, and it stays listed as Failed${because(message)}`,
  "fits-nowhere": ({ message }) => `No node fits${because(message)}`,
  nominated: ({ host, victims }) =>
    `It is nominated for ${host}, and waits for ` +
    (victims.length === 0
      ? "the scheduler’s next attempt."
      : victims.length === 1
        ? `the preempted pod ${victims[0]} to terminate.`
        : `preempted pods to terminate: ${listed(victims, "pods")}.`),
  "needs-label": ({ labels, nodes }) =>
    `It requires the node label ${labels.join(" or ")}, which ` +
    (nodes.length === 0
      ? "no node has."
      : `only ${listed(nodes, "nodes")} ${nodes.length === 1 ? "has" : "have"}.`),
  "managed-masters": () =>
    "The provider runs the masters. They are not Nodes, so no pod can be scheduled there.",
  "volume-pinned": pinnedVolumeText,
  "not-looked-at": () => "The scheduler has not processed it yet.",
  gated: ({ name }) => `It cannot be scheduled until its scheduling gate ${name} is removed.`,
  tolerates: ({ host, seconds }) =>
    seconds > 0
      ? `${host} is unreachable. If it does not recover within ${seconds} s, this pod is evicted.`
      : `${host} has been unreachable for too long: this pod is evicted.`,
  ...sharedReasons,
  ...containerReasons,
  starting: ({ host }) => `${host} is still pulling its image or starting its containers.`,
  "not-ready": ({ message }) => `It is not ready${because(message)}`,
  failed: ({ reason, message }) => `It has failed${reason && `, ${reason}`}${because(message)}`,
  done: () => "It has completed.",
  "mirror-deleted": ({ host }) =>
    `This mirror pod is being deleted, which does not stop the static pod. ` +
    `The kubelet runs that from a manifest on ${host}.`,
  "no-mirror": () => "It has no mirror pod at the moment, so kubectl does not list it.",
  forbidden: ({ account, verb, resource, name, namespace, seconds }) =>
    `It sent a request that the API server refused ${span(seconds)} ago: the ServiceAccount ${account} was not ` +
    `allowed to ${verb} ${resource}${name && ` named ${name}`} ` +
    `${namespace ? `in the namespace ${namespace}` : "at the cluster scope"}.`,

  kept: ({ kind, name, want }) =>
    kind === "DaemonSet"
      ? `Because ${name} runs a pod on every node.`
      : kind === "Job"
        ? `Because the Job ${name} created it.`
        : `Because ${name} specifies ${plural(want, "replica")}.`,
  static: ({ host }) => `Because it is a static pod, which the kubelet runs from a manifest file on ${host}.`,
  "custom-owner": ({ kind, name }) =>
    `It belongs to the ${kind} ${name}, whose controller determines the number of pods.`,
  "by-controller": ({ kind, name }) =>
    `Because your controller created the ${kind} ${name}, without an owner.`,
  yours: () => "Because you created it. It has no controller to replace it.",

  owned: ({ kind, name }) =>
    `The ${kind} ${name} owns it. It is garbage collected when all its owners are deleted.`,
  "owner-gone": ({ kind, name }) =>
    `Its owner, the ${kind} ${name}, was deleted. The garbage collector cleans up its dependents.`,
  "no-object": ({ kind, name }) => `There is no ${kind} ${name}.`,
  unowned: () => "It has no owner, so it is not garbage collected.",
  finalizers: ({ text }) => `It is being deleted, and is waiting for its finalizers: ${text}.`,
  "names-missing": ({ kind, name }) => `It refers to the ${kind} ${name}, which does not exist.`,
  "matches-none": ({ selector }) => `No pod matches its selector ${selector || "{}"}.`,
  "used-by": ({ pods }) => (pods === 1 ? "One pod uses it." : `${pods} pods use it.`),

  paused: () => "The rollout is paused.",
  held: ({ hold }) =>
    ({
      suspended: "It is suspended, so it starts nothing new.",
      partition: "The rollout has reached its partition. Pods with a lower ordinal keep the old template.",
      "on-delete": "Its update strategy is OnDelete, so an old pod is replaced only when you delete it.",
      forbid: "It skips runs: a Job is still active, and its concurrencyPolicy is Forbid.",
      gated: "It waits for its scheduling gates to be removed.",
    })[hold],
  "workload-failed": ({ message }) => `It has failed${because(message)}`,
  converging: () => "It has not reached its desired state yet.",
  completions: ({ succeeded, want }) => `${succeeded} of ${want} completions have succeeded.`,
  cron: ({ schedule, active, nextRun }) =>
    (nextRun
      ? `Its next run is in ${spanText(nextRun.wait)} (${nextRun.time} UTC).`
      : "No run is scheduled.") + ` Its schedule is ${schedule}. Active Jobs: ${active}.`,
  autoscaler: ({ decision }) => scalingDecisionText(decision),
  rolling: ({ held, minAvailable, maxTotal }) => {
    const unavailable = `maxUnavailable requires at least ${minAvailable} available, so the old pods stay.`;
    if (held === "old") return unavailable;
    const surge = `maxSurge allows at most ${maxTotal} in total, so new pods must wait.`;
    return held === "new" ? surge : `${unavailable} ${surge}`;
  },
  "ordered-wait": (wait) =>
    `${status.diagnosis.orderedWait(wait)}, because a StatefulSet changes its pods in order.`,
  "not-made": ({ message }) => `Its pods cannot be created${because(message)}`,
  lacks: ({ ready, want, pod }) => `${ready} of ${want} are ready${pod && `; ${pod} is not`}.`,
  "as-declared": ({ name, want }) => `${name} is as desired: ${want} of ${want} ready.`,

  "no-claim": ({ name }) => `It is waiting for the claim ${name}, which does not exist.`,
  unbound: ({ name, message }) => `The claim ${name} has no volume yet${because(message)}`,
  "claim-held": (values) => storageProblems["claim-held"](values).join(" "),
  "volume-held": (values) => storageProblems["volume-held"](values).join(" "),
  "claim-blocked": (values) => storageProblems["claim-blocked"](values).join(" "),
  attaching: ({ name, host }) => `The disk of ${name} is being attached to ${host}.`,
  "not-attached": ({ name, host }) => `The disk of ${name} is not attached to ${host}.`,
  "attached-elsewhere": ({ name, host }) =>
    `The disk of ${name} is still attached to ${host}. It can be attached to only one node at a time.`,
  "volume-taken": ({ name, claim }) =>
    `No volume is free for the claim: ${name} is bound to ${claim}, and a volume serves only one claim.`,
  "volume-available": ({ storageClass }) =>
    `No claim is bound to it. Only one with storageClassName "${storageClass}" can be. ` +
    "A claim without that field gets the default StorageClass, if there is one.",
  "volume-free": ({ name }) => `No pod uses ${name}. Its data is retained.`,
  "volume-used": ({ name, pod, host }) => `${pod} on ${host} uses ${name}.`,

  "broken-link": ({ problem }) => story.linkLines(problem)[0],
  diagnosis: ({ problem, isFieldOnly }) => (isFieldOnly ? checkText : causeAndCheck)(problem, links),
  "link-detail": ({ problem }) => story.linkLines(problem)[1],
  "selects-none": ({ selector }) => `It selects no pod: none has ${selector}.`,
  "selects-unready": ({ selector, pods }) =>
    `It has no ready endpoints: ${
      pods === 1 ? `the only pod with ${selector}` : `none of the ${pods} pods with ${selector}`
    } is ${pods === 1 ? "not " : ""}ready.`,
  "selects-nothing": () => "It has no selector, so its endpoints must be managed separately.",
  "external-name": ({ name }) => `It is a DNS alias (CNAME) for ${name}, so it needs no endpoints.`,
  "port-not-found": ({ name }) =>
    `No container port of its ready pods is named ${name}, as its targetPort requires.`,
  "port-name-mismatch": ({ slice, name }) =>
    `The EndpointSlice ${slice} has no port ${name ? `named ${name}` : "without a name"}. The port names must match.`,
  "balancer-pending": () => "Only a node port works so far. The cloud is still setting up the load balancer.",
  "no-address": () => "The cloud has not assigned it an address yet.",
  serves: ({ selector, ready, isHeadless }) =>
    isHeadless
      ? `It is headless: DNS returns the addresses of ${plural(ready, "ready pod")} with ${selector}. ` +
        "Clients connect directly, so no rule maps its port to the targetPort."
      : `It sends requests to ${ready} ready ${ready === 1 ? "pod" : "pods"} with ${selector}.`,

  "no-controller": ({ name }) =>
    `No controller handles it${name && ` (class ${name})`}. Check whether one is installed and running.`,
  "unmodelled-controller": ({ name }) =>
    `Its controller${name && ` (${name})`} is not simulated here, so no request gets through. ` +
    "In a real cluster it may work.",
  "no-class": () => "It specifies no class, and no running controller accepts it without one.",
  "unknown-class": ({ name }) => `There is no class ${name}, and no running controller accepts it.`,
  "address-soon": () =>
    "Its controller has accepted it, and publishes the address within a minute of receiving one.",
  "leads-nowhere": ({ place, message }) => `Requests for ${place} fail with HTTP 503${because(message)}`,
  "broken-backend": (problem) => `${problems["broken-backend"](problem)}.`,
  "service-elsewhere": ({ name, namespaces, isIngress }) =>
    `A Service ${name} exists in ` +
    `${namespaces.length === 1 ? "the namespace " : ""}${listed(namespaces, "namespaces")}. ` +
    (isIngress
      ? "An Ingress can use only the Services of its own namespace."
      : "Check whether the route means that one. A backendRef to another namespace requires a ReferenceGrant there."),
  "in-its-words": ({ message }) => `Its controller reports: ${message}`,
  "leads-on": ({ address }) => `You can reach it at ${address}, and all its Services exist.`,

  "stand-in": () =>
    "A stand-in runs here. It passes checks that the real program may fail: runAsNonRoot, probes of files and of " +
    "nearly any path, and scrapes by Prometheus.",

  stopped: ({ way, from, to, port, policies }) =>
    port === 53 && way === "out"
      ? `${from} cannot resolve names: ${one(policies, "does", "do")} not allow DNS traffic.`
      : `${from} cannot reach ${to} on port ${port}: ` +
        `${one(policies, "does", "do")} not allow ${way === "in" ? "ingress" : "egress"}.`,
  "rule-mismatch": ({ denial }) =>
    `${denialReason(denial)} Check ${denial.field} in ${baseName(denial.policy)}.`,
  "would-need": ({ way, pod, peers, on }) =>
    `A policy for ${pod} would have to allow ${way === "in" ? "ingress from" : "egress to"} ` +
    `${peersText(peers)}, on port ${on}.`,
  masqueraded: () =>
    "A request that is forwarded by another node has that node’s source address, not the client’s.",
  "shut-out": ({ name, policies }) =>
    `Users cannot reach ${name}: ${one(policies, "does", "do")} not allow it.`,
  guarded: ({ way, policies }) =>
    `${one(policies, "controls", "control").replace(/^p/, "P")} ` +
    `its ${way === "in" ? "ingress" : "egress"} traffic.`,
  "policy-selects": ({ selector, pods }) =>
    `It applies to ${selector === "" ? "all pods of its namespace" : `the pods with ${selector}`}: ` +
    `${pods === 0 ? "none" : pods === 1 ? "one" : pods} at the moment.`,
  "policy-silent": ({ way }) =>
    way === "in" ? "It does not restrict ingress." : "It does not restrict egress.",
  "policy-shuts": ({ way }) => (way === "in" ? "It allows no ingress." : "It allows no egress."),
  "policy-lets": ({ way, peers, ports }) => {
    const where = ports.length === 0 ? "" : `, on ${ports.length === 1 ? "port" : "ports"} ${and(ports)}`;
    if (way === "in")
      return `It allows ingress from ${peers.length === 0 ? "any source" : peersText(peers)}${where}.`;
    return `It allows egress to ${peers.length === 0 ? "any destination" : peersText(peers)}${where}.`;
  },

  "provider-machine": ({ host }) => `The cloud provider runs ${host}. It is not a Node of your cluster.`,
  "not-joined": ({ host }) =>
    `There is no Node object named ${host}. A kubelet registers its Node only when it starts.`,
  silent: ({ host, seconds }) =>
    `${host} is not sending heartbeats, and has been NotReady for ${span(seconds)}.`,
  unready: ({ host, message }) => `${host} is not ready${because(message)}`,
  "disk-pressure": ({ host }) =>
    `${host} reports DiskPressure and accepts no new pods. By default, this clears 5 minutes after space is freed.`,
  "no-pod-cidr": ({ host }) => `${host} has no pod CIDR, because no controllers are running to assign one.`,
  uninitialized: ({ host }) =>
    `${host} has the taint “uninitialized”. It blocks scheduling until the cloud controller manager removes it.`,
  "drain-blocked": ({ name, field, text, ready, want }) =>
    `The disruption budget ${name} blocks the drain: with spec.${field}: ${text}, it needs ${want} healthy ` +
    `${want === 1 ? "pod" : "pods"} and has ${ready}. The drain retries until the budget allows an eviction.`,
  "drain-waits": (values) => `A drain waits for this node’s terminating pods. ${drainWait(values)}`,
  cordoned: ({ host }) => `${host} is cordoned: it accepts no new pods.`,
  "believed-ready": ({ host }) => `${host} is still reported as Ready.`,
  "node-fine": ({ host, seconds }) => `${host} has been ready for ${span(seconds)}.`,

  leads: ({ process, isAlone, lacksSuccessor }) =>
    `This ${process} is the leader. ` +
    (isAlone
      ? "It is the only instance."
      : lacksSuccessor
        ? "No other instance could take over at the moment."
        : "Another instance takes over if it fails."),
  "stands-by": ({ process, leader }) => `It is on standby: the ${process} on ${leader} is the leader.`,
  runs: ({ process, seconds }) => `${process} has been running for ${span(seconds)}.`,
  "no-answer": ({ error }) => `Your last request got no response${because(error)}`,
  refused: ({ status, message }) => `Your last request was rejected with ${status}${because(message)}`,
  answered: () => "Your last request succeeded.",
  "users-fail": ({ percent, error }) => `${percent} % of the requests fail${because(error)}`,
  "no-requests": () => "Users send no requests at the moment.",
  "target-unexposed": ({ kind, name }) => `The ${kind} ${name} has no address that users can call.`,
  "users-elsewhere": () => `Users call another application. ${captionAdvice.sendUsers()}`,
  "http-error": (source) => `The requests reach a pod, but ${httpErrorText(source)}.`,
  "users-served": () => "All requests succeed.",
};

const beginnings: WhyMessages["beginnings"] = {
  "you-stopped": (values) => `you stopped ${instanceName(values)}`,
  "you-cut-power": ({ host }) => `you powered off ${host}`,
  "you-replaced-master": ({ host }) => `you replaced ${host}`,
  "you-removed-master": ({ host }) => `you removed ${host}`,
  "you-removed-worker": ({ host }) => `you removed ${host}`,
  "power-lost": ({ host }) => `${host} lost power`,
  "cut-off": ({ host }) => `${host} was cut off`,
  "node-silent": ({ host }) => `${host} became unreachable`,
  "deployment-made": ({ name, want }) => `you requested ${plural(want, "replica")} of ${name}`,
  "deployment-scaled": ({ name, want }, byAutoscaler) =>
    `${byAutoscaler ? "the autoscaler" : "you"} scaled ${name} to ${plural(want, "replica")}`,
  "deployment-image": ({ name, images }) => `${name} was updated to the image ${images}`,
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
  accepted: (object) => `It stored a change to ${object} in etcd.`,
  stored: (object) => `It stored a change to ${object}.`,
  reported: (object) => `It reported the status of ${object}.`,
  placed: (pod, node) => `It scheduled ${pod} on ${node}.`,
  unplaced: (pod) => `It found no node for ${pod}.`,
  "container-start": (pod) => `It started a container of ${pod}.`,
  "container-exit": (pod) => `It detected that a container of ${pod} exited.`,
  rules: () => "It updated the network rules of its node.",
  healthy: (host) => `It marked ${host} as healthy.`,
  unhealthy: (host) => `It marked ${host} as unhealthy.`,
  balanced: (service, ip) => `It set up a load balancer for ${service} at ${ip}.`,
  forwarded: (from, to) => `It forwarded a request from ${from} to ${to}.`,
  endpoints: () => "Its endpoints changed.",
};

export const why: WhyMessages = {
  acts,
  last: (ago) => `Last activity, ${ago} ago:`,
  relations: {
    owner: "Owner",
    selector: "Selector",
    clusterIP: "Cluster IP",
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
  nothing: "No known problems.",
  cause: "Cause:",
  policies: "NetworkPolicies:",
  chain: "Chain of events",
  noChain: "The events that led to this are no longer recorded.",
  verdicts: "Rejected nodes",
  you: "you",
  on: (process, host) => `${process} on ${host}`,
  built: "at the start",
  later: (span) => `${span} later`,
  nodes: (count) => (count === 1 ? "1 node" : `${count} nodes`),
};

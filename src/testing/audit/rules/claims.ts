/** The claim of each caption key. The actor that a sentence names is checked for every key, in `actors.ts`. */
import { isDeleting, isPodReady } from "../../../kubernetes/api/objects/meta";
import type { Pod } from "../../../kubernetes/api/types";
import { at } from "../../../shared/data/record";
import { fromStartStop } from "./start-stop-claims";
import { hasEarlierData, VOLUME_CLAIMS } from "./volume-claims";
import { countAt, hasCondition, isServing, leadersOf, listAt, nodeNamed, podsOf } from "../truth/objects";
import {
  changesOwner,
  eachPod,
  fromCommand,
  fromFact,
  gone,
  hasFailureCause,
  hasPower,
  hasReplicas,
  hasSameStorage,
  named,
  ofNode,
  readyEndpoints,
  settledOutcome,
  startedNow,
  workloadWrite,
  type Check,
  type Claims,
} from "./claim-checks";
import { AUTOSCALER_CLAIMS } from "./autoscaler-claims";
import { CONFIGURATION_CLAIMS } from "./configuration-claims";
import { problemContradiction } from "./problems";

const written = { action: fromFact("object") };
const ending = { ...written, holds: eachPod("being deleted", (pod) => !pod || isDeleting(pod)) };
const notDeleting = eachPod("staying: it is being deleted", (pod) => !pod || !isDeleting(pod));
const isOn = (pod: Pod | undefined, { nodes }: { readonly nodes: readonly string[] }): boolean =>
  nodes.includes(pod?.spec.nodeName ?? "");
const onItsNode = eachPod<{ readonly host: string }>(
  "on that node",
  (pod, { host }) => !pod || pod.spec.nodeName === host,
);
const readyOnNodes = {
  holds: eachPod(
    "ready on those nodes",
    (pod, values: { readonly nodes: readonly string[] }) => isOn(pod, values) && hasCondition(pod, "Ready"),
  ),
  outcome: notDeleting,
};
const wanting = (kind: string): Check<{ readonly name: string; readonly want: number }> =>
  named(kind, "has that many replicas", (object, { want }) => countAt(object, "spec.replicas") === want);
const settled = { holds: hasReplicas, outcome: settledOutcome };

const NETWORK = { unchecked: "the truth does not model which hosts reach each other" };
const TRAFFIC = { unchecked: "the trace does not record users' requests" };
const MASTERS = { unchecked: "no scenario changes etcd's members" };
const FREE_PLAY = {
  unchecked: "no scenario is condensed; app/worker/host/releases.test.ts checks its counts",
};
const BUILDING = { unchecked: "no scenario starts from an empty cluster" };

export const CLAIMS: Claims = {
  "you-cut-power": { action: fromCommand("power-off") },
  "you-gave-power": { action: fromCommand("power-on") },
  "you-killed-process": { action: fromCommand("crash-process") },
  "you-killed-container": { action: fromCommand("crash-container") },
  "you-leaked-memory": { action: fromCommand("leak-memory") },
  "you-added-worker": { action: fromCommand("add-worker") },
  "you-removed-worker": { action: fromCommand("remove-worker"), holds: hasPower(false) },
  "you-added-master": { action: fromCommand("add-master") },
  "you-removed-master": { action: fromCommand("remove-master") },
  "you-replaced-master": { action: fromCommand("replace-master") },
  "you-slowed-disk": { action: fromCommand("slow-disk") },
  "you-set-traffic": { action: fromCommand("set-traffic") },
  "you-sent-users": { action: fromCommand("set-traffic-target") },
  "you-typed": { action: fromCommand("shell") },
  "you-sent": { action: fromCommand("http") },
  "you-did": { action: fromFact("command") },
  "you-started": { action: fromStartStop("start-component") },
  "you-stopped": { action: fromStartStop("stop-component") },
  // A terminal's kubectl reports a missing response by exiting.
  "no-answer": {
    action: (caption, truth) =>
      fromFact("process-exit")(caption, truth) && fromFact("answer")(caption, truth),
  },
  "manifest-unsent": { action: fromFact("process-exit") },
  refused: { unchecked: "the trace does not record the responses to a terminal's kubectl" },

  "power-lost": {
    action: fromFact("power-off"),
    holds: (caption, truth) => {
      const { host, known = false, hasNoNode } = caption.values;
      const isReady = hasCondition(nodeNamed(truth, host), "Ready");
      return (
        hasPower(false)(caption, truth) ||
        (!hasNoNode && known === isReady && `the Node is ${isReady ? "" : "not "}Ready`)
      );
    },
  },
  "power-back": { action: fromFact("power-on"), holds: hasPower(true) },
  "container-died": { action: fromFact("process-exit") },
  "processes-died": {
    action: fromFact("process-exit"),
    holds: ({ values: { host, processes } }, truth) =>
      processes.some((name) => truth.processes.has(`${host}/${name}`)) && "the process runs",
  },
  "processes-run": { action: fromFact("process-start") },
  "component-exited": { action: fromFact("process-exit") },
  "component-recovered": { action: fromFact("process-start") },
  "kube-proxy-failed": { action: fromFact("kube-proxy-changed") },
  "addons-installed": BUILDING,
  "node-initialized": BUILDING,
  "link-cut": { action: fromFact("link") },
  "link-bad": { action: fromFact("link") },
  "link-back": { action: fromFact("link") },
  "network-set": { action: fromCommand("set-link") },
  "fault-began": { action: fromFact("fault") },
  "fault-ended": { action: fromFact("fault") },
  "container-requested": { holds: onItsNode },
  "kubelet-called": { holds: onItsNode },
  "kubelet-served": {
    holds: ({ values: { host } }, { processes }) =>
      !processes.has(`${host}/kubelet`) && "no kubelet runs there",
  },
  "kubelet-unreachable": NETWORK,
  "cut-off": NETWORK,
  "in-touch": NETWORK,
  "cloud-silent": { action: fromFact("cloud-outage") },
  "cloud-back": { action: fromFact("cloud-outage") },

  "leases-lost": { action: fromFact("leader") },
  "woke-late": { action: fromFact("leader") },
  "leases-taken": {
    action: fromFact("leader"),
    holds: ({ values: { hosts, processes } }, truth) =>
      processes.some((name) => !hosts.some((host) => leadersOf(truth, name).includes(`${host}/${name}`))) &&
      "the process does not lead there",
  },
  "etcd-leads": { action: fromFact("raft-leader") },
  "etcd-restored": { action: fromFact("etcd-restored") },
  "settings-unsimulated": { action: fromFact("settings-unsimulated") },
  "quorum-lost": {
    holds: ({ values: { alive, members } }, { processes }) =>
      (2 * alive > members || [...processes.keys()].filter((id) => id.endsWith("/etcd")).length < alive) &&
      "another number of members runs",
  },
  "quorum-back": {
    holds: ({ values: { members } }, { processes }) =>
      2 * [...processes.keys()].filter((id) => id.endsWith("/etcd")).length <= members && "no majority runs",
  },
  "backend-back": { action: fromFact("backend") },
  "backend-out": { action: fromFact("backend") },
  "backends-out": { action: fromFact("backend") },
  "api-gone": NETWORK,
  "api-back": {
    holds: (_, { processes }) =>
      ![...processes.keys()].some((id) => id.endsWith("/kube-apiserver")) && "no API server runs",
  },
  "master-step": { action: fromFact("master-step") },
  "master-step-failed": { action: fromFact("master-step") },
  "master-procedure": { action: fromFact("master-procedure") },
  "etcd-membership": MASTERS,

  "node-registered": { ...written, holds: ofNode("stored", (node) => node !== undefined) },
  "node-deleted": { ...written, holds: ofNode("gone", (node) => node === undefined) },
  "node-ready": { ...written, holds: ofNode("Ready", (node) => hasCondition(node, "Ready")) },
  "node-silent": { ...written, holds: ofNode("NotReady", (node) => !hasCondition(node, "Ready")) },
  "node-unready": { ...written, holds: ofNode("NotReady", (node) => !hasCondition(node, "Ready")) },
  "disk-pressure": {
    ...written,
    holds: ofNode("in that state", (node, { on }) => hasCondition(node, "DiskPressure") === on),
  },
  "node-cordoned": {
    ...written,
    holds: ofNode("cordoned", (node) => at(node, "spec.unschedulable") === true),
  },
  "node-uncordoned": {
    ...written,
    holds: ofNode("schedulable", (node) => at(node, "spec.unschedulable") !== true),
  },
  "node-tainted": written,
  "node-untainted": written,
  "drain-blocked": {
    holds: named(
      "PodDisruptionBudget",
      "blocks evictions",
      (budget) => countAt(budget, "status.disruptionsAllowed") === 0,
    ),
  },

  "pods-created": {
    ...written,
    holds: eachPod(
      "stored as described",
      (pod, { placed = 0, all = 0 }) => pod !== undefined && (placed + all > 0 || !pod.spec.nodeName),
    ),
  },
  "pods-placed": { ...written, holds: eachPod("on those nodes", isOn) },
  "pods-bound": {
    ...written,
    holds: eachPod("on that node", (pod, { host }) => pod?.spec.nodeName === host),
  },
  "pods-rejected": { ...written, outcome: eachPod("Failed", (pod) => pod?.status.phase === "Failed") },
  "pods-found": { action: startedNow, holds: eachPod("on those nodes", isOn) },
  "pods-unplaced": {
    action: fromFact("schedule-decision"),
    holds: eachPod("waiting for a node", (pod) => pod !== undefined && !pod.spec.nodeName),
  },
  "pods-ready": readyOnNodes,
  "pods-back": {
    action: hasEarlierData(true),
    holds: (caption, truth) => readyOnNodes.holds(caption, truth) || hasSameStorage(caption, truth),
  },
  "pods-unready": { holds: eachPod("unready", (pod) => !pod || !isServing(pod)) },
  "pods-restarted": { action: startedNow },
  "pods-reported": written,
  "pods-waiting": { holds: eachPod("waiting", (pod) => pod !== undefined && !isPodReady(pod)) },
  "pods-done": { holds: eachPod("Succeeded", (pod) => !pod || pod.status.phase === "Succeeded") },
  "pods-evicted": ending,
  "pods-ended": { holds: eachPod("terminated", (pod) => pod?.status.phase !== "Running") },
  "pods-preempted": ending,
  "pods-deleted": ending,
  "pods-moved-on": ending,
  "pods-gone": written,

  ...VOLUME_CLAIMS,

  "deployment-made": { ...written, holds: wanting("Deployment") },
  "deployment-scaled": { ...written, holds: wanting("Deployment") },
  "deployment-image": {
    ...written,
    holds: named(
      "Deployment",
      "has those images",
      (object, { images }) =>
        listAt(object, "spec.template.spec.containers")
          .map((one) => at(one, "image"))
          .join(", ") === images,
    ),
  },
  "rollout-step": FREE_PLAY,
  "rollout-stuck": FREE_PLAY,
  "deployments-done": settled,
  "workloads-settled": settled,
  "deployment-gone": { ...written, holds: gone("Deployment") },
  "workload-made": {
    action: workloadWrite(
      "created",
      (prev, next, { want }) => !prev && (want === undefined || at(next, "spec.replicas") === want),
    ),
  },
  "workload-scaled": {
    action: workloadWrite("scaled", (prev, next, { kind, before, want }) => {
      const field = kind === "Job" ? "spec.parallelism" : "spec.replicas";
      return at(prev, field) === before && at(next, field) === want;
    }),
  },
  "workload-updated": {
    action: workloadWrite("updated", (prev, next) => prev?.metadata.generation !== next?.metadata.generation),
  },
  "workload-paused": {
    action: workloadWrite(
      "paused or resumed",
      (_, next, { isPaused }) => (at(next, "spec.paused") ?? at(next, "spec.suspend") ?? false) === isPaused,
    ),
  },
  "workload-deleting": {
    action: workloadWrite(
      "marked for deletion",
      (_, next, { finalizers }) =>
        !!next && isDeleting(next) && next.metadata.finalizers?.join(", ") === finalizers,
    ),
  },
  "workload-gone": { action: workloadWrite("removed", (_, next) => !next) },
  "workload-cleared": {
    holds: ({ about: [id = ""] }, truth) =>
      (truth.objects.has(id) || podsOf(truth, id).length > 0) && `${id} or one of its pods exists`,
  },
  "job-completed": {
    action: workloadWrite(
      "completed",
      (_, next, { succeeded }) =>
        hasCondition(next, "Complete") && at(next, "status.succeeded") === succeeded,
    ),
  },
  "objects-adopted": { action: changesOwner("next") },
  "objects-released": { action: changesOwner("prev") },
  "replicaset-made": { ...written, holds: wanting("ReplicaSet") },
  "replicaset-scaled": { ...written, holds: wanting("ReplicaSet") },
  "service-made": { ...written, holds: named("Service", "exists") },
  "service-empty": {
    holds: ({ values }, truth) => readyEndpoints(truth, values.name).length > 0 && "it has a ready endpoint",
  },
  "service-served": {
    holds: ({ values }, truth) =>
      readyEndpoints(truth, values.name).length === 0 && "it has no ready endpoint",
  },
  "endpoints-added": {
    ...written,
    holds: ({ values, about }, truth) =>
      about.filter((id) => readyEndpoints(truth, values.name).includes(id)).length !== values.pods.length &&
      "a pod is no ready endpoint",
  },
  "endpoints-removed": {
    ...written,
    holds: ({ values, about }, truth) =>
      about.some((id) => readyEndpoints(truth, values.name).includes(id)) &&
      "a pod is still a ready endpoint",
  },
  "service-address": {
    ...written,
    holds: named("Service", "has that address", (service, { address }) =>
      listAt(service, "status.loadBalancer.ingress").some((one) => at(one, "ip") === address),
    ),
  },
  "namespace-ending": written,
  "namespace-gone": { ...written, holds: gone("Namespace") },
  "policy-made": { ...written, holds: named("NetworkPolicy", "exists") },
  "policy-gone": { ...written, holds: gone("NetworkPolicy") },
  "objects-written": written,
  ...AUTOSCALER_CLAIMS,
  ...CONFIGURATION_CLAIMS,

  "users-unserved": TRAFFIC,
  "first-user-served": TRAFFIC,
  "users-shut-out": TRAFFIC,
  "users-let-in": TRAFFIC,
  "users-fail": { outcome: hasFailureCause },
  "not-let-in": NETWORK,
  "not-let-out": NETWORK,
  recovered: {
    holds: ({ values: { machines, remaining } }, truth) =>
      (machines
        .flatMap((host) => nodeNamed(truth, host) ?? [])
        .some((node) => !hasCondition(node, "Ready")) &&
        "a recovered machine is not Ready") ||
      (remaining && problemContradiction(remaining, truth)),
  },
  "problem-remains": {
    outcome: hasFailureCause,
    holds: ({ values: { problem, rootCause } }, truth) =>
      problemContradiction(problem, truth) || (rootCause && problemContradiction(rootCause, truth)),
  },
};

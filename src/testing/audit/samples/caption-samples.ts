/** Values for each caption key: one entry for each wording that has a meaning of its own. */
import type { Problem } from "../../../scene/model/problems";
import type { CaptionKey, CaptionMessages } from "../../../scene/narration/caption-messages";
import { AUTOSCALER_DETAILS, AUTOSCALER_SAMPLES } from "./autoscaler-samples";
import { CONFIGURATION_SAMPLES } from "./configuration-samples";
import { STORAGE_SAMPLES } from "./problem-samples";

const host = "worker-1";
const name = "web";
const pod = "web-x7k2p";
const HOST = { host };
const MASTER = { host: "master-2" };
const NAME = { name };
const POD = { pods: [pod] };
const PODS = { pods: [pod, "web-q9w4z"] };
const PLACED = [
  { ...POD, nodes: [host] },
  { ...PODS, nodes: [host, "worker-2"] },
];
const CLAIM = { claims: ["data-db-0"] };
const BACKENDS = (["csi", "local-path"] as const).map((backend) => ({ ...CLAIM, backend }));
const LINK = { from: host, to: "master-2" };
const SCHEDULER = { ...MASTER, processes: ["kube-scheduler"] };
const CALLS = (["logs", "exec"] as const).map((verb) => ({ host, pod, verb }));
const BLOCKED = { from: pod, to: "db-0", port: 5432, policies: ["deny-all"] };
const STEP = { ...MASTER, operation: "add", line: "", error: "", isRollback: false } as const;
const PROCEDURE = { ...MASTER, operation: "add", error: "" } as const;
const OWNER = { kind: "Pod", names: [pod], controller: "ReplicaSet web-6d9c5" };
const SETTLED = { names: [name], wants: [3] };
const UPDATE = { name, images: "web:2.0" };
const ROLLOUT = { name, version: "2.0", serving: 3 };
const ETCD = { ...MASTER, term: 4, votes: 2, members: 3 };
const NODE_DOWN: Problem = {
  key: "node-down",
  values: { host, detected: true },
  severity: "error",
  subject: { kind: "host", id: host },
};

const FAULTS: readonly CaptionMessages["fault-began"][] = [
  { fault: "process-frozen", target: "worker-1/kubelet" },
  ...(
    ["machine-frozen", "shutdown", "disk-full", "etcd-full", "clock-skew", "certificate-expired"] as const
  ).map((fault) => ({ fault, target: "master-2" })),
  { fault: "zone-outage", target: "zone-a" },
  { fault: "registry-outage", target: "" },
];

export const CAPTION_SAMPLES: { readonly [Key in CaptionKey]: readonly CaptionMessages[Key][] } = {
  "you-cut-power": [HOST],
  "you-gave-power": [HOST],
  "you-killed-process": [{ host, process: "kubelet" }],
  "you-killed-container": [{ pod }, { pod, hangs: true }],
  "you-leaked-memory": [{ pod }],
  "you-added-worker": [{}],
  "you-removed-worker": [HOST],
  "you-added-master": [{}],
  "you-removed-master": [MASTER],
  "you-replaced-master": [MASTER],
  "you-slowed-disk": [20, 1].map((factor) => ({ ...MASTER, factor })),
  "you-set-traffic": [{ rate: 20 }, { rate: 20, fixed: name }],
  "you-sent-users": [{ kind: "Service", name, rate: 20 }],
  "you-typed": [{ line: "kubectl get pods" }, { line: "kubectl get pods", byLesson: true, noMajority: true }],
  "you-sent": [{ client: "", method: "GET", path: "/api" }],
  "you-did": [{}],
  "you-started": [
    { ...MASTER, component: "kube-scheduler", effect: "works" },
    { ...MASTER, component: "kube-scheduler", effect: "standby", leader: "master-1" },
    { ...MASTER, component: "etcd", effect: "minority", alive: 1, members: 3 },
    { ...MASTER, component: "etcd", effect: "majority", alive: 2, members: 3 },
    { host, component: "kubelet", effect: "no-containerd" },
  ],
  "you-stopped": (["outage", "failover"] as const).map((impact) => ({
    ...MASTER,
    component: "kube-scheduler",
    impact,
  })),
  "no-answer": [{ error: "connection refused" }, { error: "timeout", noMajority: true }],
  refused: [
    { status: 403, message: 'User "jane" cannot list resource "pods"' },
    {
      status: 404,
      message: 'namespaces "pay" not found',
      refusal: { type: "missing", kind: "Namespace", name: "pay" },
    },
  ],
  "manifest-unsent": [
    { manifest: { file: "app.yaml", fault: { type: "syntax" } } },
    { manifest: { file: "app.yaml", fault: { type: "unknown-kind", kind: "Widget", apiVersion: "v1" } } },
  ],

  "power-lost": [HOST, { host, known: true }, { ...MASTER, isMaster: true }],
  "power-back": [HOST],
  "container-died": [
    ...["Error", "OOMKilled"].map((reason) => ({ host, pod, reason, code: 137 })),
    { host, pod, reason: "Error", code: 137, probe: "liveness" },
    { host, pod, reason: "Error", code: 137, stop: "killed" },
    { host, pod, reason: "Error", code: 143, stop: "deleted" },
  ],
  "processes-died": [0, 2].map((code) => ({ ...SCHEDULER, code })),
  "processes-run": [{ ...SCHEDULER, isAgain: true }],
  "component-exited": (["no-etcd", "back-off", "no-containerd", "lease"] as const).map((exit) => ({
    ...MASTER,
    component: exit === "no-containerd" ? "kubelet" : exit === "lease" ? "kube-scheduler" : "kube-apiserver",
    exit,
  })),
  "component-recovered": [{ ...MASTER, component: "kube-apiserver", needs: "etcd" }],
  "kube-proxy-failed": [
    { starts: true, status: 0 },
    { starts: false, status: 500 },
  ],
  "addons-installed": [{ names: [name] }],
  "node-initialized": [{ hosts: [host] }],
  "link-cut": [LINK],
  "link-bad": [LINK],
  "link-back": [LINK],
  "network-set": [
    { host, ms: 500, percent: 0 },
    { host, ms: 0, percent: 30 },
    { host, ms: 0, percent: 0 },
  ],
  "fault-began": FAULTS,
  "fault-ended": FAULTS,
  "container-requested": CALLS,
  "kubelet-called": CALLS.slice(0, 1),
  "kubelet-served": CALLS,
  "kubelet-unreachable": [true, false].map((isRefused) => ({ host, pod, verb: "logs", isRefused })),
  "cut-off": [HOST],
  "in-touch": [HOST],
  "cloud-silent": [{}],
  "cloud-back": [{}],

  "leases-lost": [SCHEDULER],
  "woke-late": [SCHEDULER],
  "leases-taken": [{ hosts: ["master-2"], processes: ["kube-scheduler"] }],
  "etcd-leads": [ETCD, { ...ETCD, isFirst: true }, { ...ETCD, controlPlane: "managed" }],
  "etcd-restored": [{ ...MASTER, revision: 412 }],
  "settings-unsimulated": [{ ...MASTER, process: "kube-scheduler", settings: ["--profiling"] }],
  "quorum-lost": [
    { alive: 1, members: 3 },
    { alive: 1, members: 3, isPartitioned: true, stoppedPods: "some" },
  ],
  "quorum-back": [{ alive: 2, members: 3 }],
  "backend-back": [MASTER],
  "backend-out": [MASTER],
  "backends-out": [MASTER],
  "api-gone": [{}, { stoppedPods: "all" }],
  "api-back": [{}],
  "master-step": (["create-machine", "join", "drain", "remove-member", "delete-node"] as const).map(
    (step) => ({ ...STEP, step }),
  ),
  "master-step-failed": [{ ...STEP, step: "join", line: "kubeadm join", error: "timeout" }],
  "master-procedure": [
    { ...PROCEDURE, outcome: "done" },
    { ...PROCEDURE, outcome: "failed", lacksQuorum: true },
    { ...PROCEDURE, outcome: "cancelled" },
  ],
  "etcd-membership": (["learner", "in-sync", "voter", "removed"] as const).map((state) => ({
    ...MASTER,
    state,
    members: 4,
  })),

  "node-registered": [HOST],
  "node-deleted": [HOST],
  "node-ready": [HOST, { host, taint: "cordoned" }],
  "node-silent": [HOST],
  "node-unready": [
    { host, message: "" },
    { host, message: "", runtime: "down" },
  ],
  "disk-pressure": [true, false].map((on) => ({ host, on })),
  "node-cordoned": [HOST],
  "node-uncordoned": [HOST],
  "node-tainted": [HOST, { host, seconds: 0 }, { host, seconds: 300 }],
  "node-untainted": [HOST],
  "drain-blocked": [{ host, name, ready: 2, want: 3 }],

  "pods-created": [
    { ...POD, owner: "", byYou: true },
    { ...PODS, owner: "ReplicaSet" },
    { ...PODS, owner: "ReplicaSet", placed: 1 },
    { ...PODS, owner: "ReplicaSet", all: 9 },
    { ...POD, owner: "Site", byController: true, hasNodeName: true },
  ],
  "pods-placed": PLACED,
  "pods-bound": [{ ...POD, host }],
  "pods-rejected": [{ ...POD, host, reason: "OutOfcpu" }],
  "pods-found": PLACED,
  "pods-unplaced": [{ ...POD, message: "0/3 nodes are available: 3 Insufficient cpu." }],
  "pods-ready": PLACED,
  "pods-back": [true, false].map((hasFiles) => ({
    pods: ["db-0"],
    nodes: ["worker-2"],
    from: host,
    hasFiles,
  })),
  "pods-unready": [POD],
  "pods-restarted": [
    { ...POD, times: 2 },
    { ...POD, times: 2, isUnreported: true },
  ],
  "pods-reported": [{ ...POD, seconds: 45 }],
  "pods-waiting": [
    { ...POD, reason: "ErrImagePull", image: "web:9" },
    { ...POD, reason: "Error", isCrashLoop: true },
    { ...POD, reason: "CreateContainerConfigError", message: 'configmap "settings" not found' },
  ],
  "pods-done": [POD],
  "pods-evicted": [
    { ...PODS, host, seconds: 300, notReadyFor: 300 },
    ...[0, 20].map((seconds) => ({ ...POD, host, seconds, evictedBy: "gpu=yes" })),
  ],
  "pods-ended": (["disk", "memory", "shutdown"] as const).map((because) => ({ ...POD, host, because })),
  "pods-preempted": [POD],
  "pods-deleted": [
    { ...POD, seconds: 0, byYou: true },
    { ...PODS, seconds: 30, byYou: false, by: "replicaset-controller" },
  ],
  "pods-moved-on": [true, false].map((isBare) => ({ ...POD, host, isBare })),
  "pods-gone": [POD],

  "claims-made": [{ ...CLAIM, size: "1Gi" }],
  "claims-bound": [{ ...CLAIM, size: "1Gi" }],
  ...STORAGE_SAMPLES,
  "claims-changed": [{ ...CLAIM, from: "1Gi", size: "5Gi" }],
  "volumes-resized": [{ ...CLAIM, from: "1Gi", size: "5Gi" }],
  "claims-resized": [{ ...CLAIM, from: "1Gi", size: "5Gi" }],
  "claims-lost": [CLAIM],
  "claims-gone": [CLAIM],
  "volumes-attached": [{ ...CLAIM, host }],
  "volumes-detached": [{ ...CLAIM, host }],
  "volumes-provisioned": BACKENDS,
  "volumes-deleted": BACKENDS,
  "volumes-released": ["Retain", "Delete"].map((policy) => ({ ...CLAIM, policy })),
  "attachments-made": [{ ...CLAIM, node: host }],
  "attachments-deleted": [{ ...CLAIM, node: host }],
  "pods-without-data": (["deleted", "other-node", "other-volume"] as const).map((data) => ({
    ...CLAIM,
    pods: ["db-0"],
    nodes: ["worker-2"],
    from: host,
    data,
  })),

  ...AUTOSCALER_SAMPLES,
  ...CONFIGURATION_SAMPLES,

  "deployment-made": [{ name, want: 3 }],
  "deployment-scaled": [{}, ...AUTOSCALER_DETAILS].map((detail) => ({ name, before: 3, want: 4, ...detail })),
  "deployment-image": [
    UPDATE,
    { ...UPDATE, update: "rollback", isRollback: true },
    ...(["recreate", "paused", "empty"] as const).map((update) => ({ ...UPDATE, update })),
  ],
  "rollout-step": (["start", "ready", "replace", "stop", "last", "progress"] as const).map((phase) => ({
    ...ROLLOUT,
    phase,
    created: 1,
    deleted: 1,
    ready: 1,
    want: 3,
  })),
  "rollout-stuck": (
    [
      { failure: "crash" },
      { failure: "crash", lacksProbe: true },
      { failure: "crash", count: 3, serving: 0 },
      { failure: "image", isOverdue: true },
      { failure: "start" },
      { failure: "unschedulable" },
      { failure: "not-ready" },
      { failure: "old-pod", pod: "db-2" },
    ] as const
  ).map((values) => ({ ...ROLLOUT, count: 1, message: "", ...values })),
  "deployments-done": [
    { ...SETTLED, rollout: { version: "2.0", failed: 0 } },
    { ...SETTLED, rollout: { hook: "added", failed: 2 }, lostRequests: { count: 2, hasHook: false } },
    {
      ...SETTLED,
      rollout: { version: "1.0", isRollback: true, failed: 9, cause: { key: "machine-down", name: host } },
    },
    {
      ...SETTLED,
      gaps: [{ took: 2_900_000, unnoticed: 0, isAgain: false }],
      lostRequests: { count: 4, hasHook: false },
    },
    { ...SETTLED, gaps: [{ took: 368_000_000, unnoticed: 46_000_000, isAgain: true }], remaining: NODE_DOWN },
  ],
  "workloads-settled": [SETTLED, { names: [name, "db"], wants: [3, 1] }],
  "deployment-gone": [NAME],
  "workload-made": ["DaemonSet", "Job", "CronJob"].map((kind) => ({ kind, name })),
  "workload-scaled": [{ kind: "StatefulSet", name, before: 3, want: 4 }],
  "workload-updated": [
    ...(["added", "removed"] as const).map((hook) => ({ ...UPDATE, edit: "template" as const, hook })),
    { ...UPDATE, edit: "template", isRollback: true, revision: 2 },
    { ...UPDATE, edit: "restart" },
    ...(["on-delete", "partition", "new-pods", "in-place"] as const).map((update) => ({ ...UPDATE, update })),
  ],
  "workload-paused": [true, false].map((isPaused) => ({ kind: "Deployment", name, isPaused })),
  "workload-deleting": [{ kind: "Deployment", name, finalizers: "example.com/hold" }],
  "workload-gone": [{ kind: "ReplicaSet", name, by: "garbage-collector-controller" }],
  "workload-cleared": ["Deployment", "Pod"].map((kind) => ({ kind, name })),
  "job-completed": [{ name, succeeded: 3 }],
  "objects-adopted": [{ ...OWNER, by: "replicaset-controller" }],
  "objects-released": [{ ...OWNER, by: "replicaset-controller" }],
  "replicaset-made": [{ name: "web-6d9c5", want: 3 }],
  "replicaset-scaled": [{ name: "web-6d9c5", before: 1, want: 2, rolloutTo: 3 }],
  "service-made": ["app=web", ""].map((selector) => ({ name, selector })),
  "service-empty": [NAME],
  "service-served": [NAME],
  "endpoints-added": [{ ...POD, name }],
  "endpoints-removed": [{ ...POD, name }],
  "service-address": [{ name, address: "203.0.113.10" }],
  "namespace-ending": [{ name: "shop" }],
  "namespace-gone": [{ name: "shop" }],
  "policy-made": [{ name: "deny-all" }],
  "policy-gone": [{ name: "deny-all" }],
  "objects-written": [{ kind: "Site", names: ["blog"], change: "created" }],

  "users-unserved": [{}],
  "first-user-served": [{}, { through: "load-balancer" }],
  "users-shut-out": [true, false].map((nobody) => ({ name, policies: ["deny-all"], nobody })),
  "users-let-in": [NAME],
  "users-fail": [
    { error: "HTTP 503" },
    { error: "", cause: { key: "machine-down", name: host } },
    { error: "", cause: { key: "pod-stopping", name: pod } },
    { error: "", cause: { key: "no-endpoints", name } },
  ],
  "not-let-in": [BLOCKED],
  "not-let-out": [BLOCKED, { ...BLOCKED, port: 53 }],
  recovered: [
    { machines: [host], components: [], replacedPods: 2, movedPods: 2, lostPods: 1, failedRequests: 37 },
    { machines: ["master-1"], components: [], blockedWrites: true, keptPods: true, remaining: NODE_DOWN },
    { machines: [], components: [{ host, name: "kubelet" }] },
    { machines: [], components: [], link: { from: host, to: "worker-2" } },
    { machines: [], components: [] },
  ],
  "problem-remains": [{ problem: NODE_DOWN, usersFail: true, unreplaced: "db-0" }],
};

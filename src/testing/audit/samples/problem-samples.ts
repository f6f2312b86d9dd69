/** Values for each kind of problem: one entry for each wording. */
import type { ActiveFault, PodProblemCause, ProblemKey, ProblemValues } from "../../../scene/model/problems";
import { LINK_SAMPLES } from "./link-samples";

const host = "worker-1";
const name = "web";
const MASTER = { host: "master-2" };
const COMPONENT = { ...MASTER, name: "kube-scheduler" };
const PODS = { name, count: 1, bare: false, rollout: false };

const CAUSES: readonly PodProblemCause[] = [
  "crash",
  "image",
  "start",
  "failed",
  "unschedulable",
  "pending",
  "not-ready",
  "terminating",
  "undetected",
  "orphan",
];
const HOST_FAULTS: readonly ActiveFault[] = [
  "machine-frozen",
  "shutdown",
  "disk-full",
  "etcd-full",
  "clock-skew",
  "certificate-expired",
  "slow-disk",
  "slow-link",
  "lossy-link",
];

export const STORAGE_SAMPLES = {
  "claim-held": [["fill-x7k2p"], ["db-0", "db-1"]].map((holders) => ({ name: "data", holders })),
  "volume-held": [{ name: "disk", claim: "data" }],
  "claim-blocked": [{ name: "data", volume: "disk" }],
};

export const PROBLEM_SAMPLES: { readonly [Key in ProblemKey]: readonly ProblemValues[Key][] } = {
  "no-quorum": [{ up: 1, total: 3 }],
  "no-api": [{}],
  "no-space": [{}],
  electing: [{}],
  "slow-writes": [{ micros: 2_400_000 }],
  "etcd-members": [{ up: 2, total: 3 }],
  "etcd-split": [{ count: 2 }],
  "etcd-empty": [{ host: "master-1" }],
  "etcd-peer-url": [{ host: "master-1", address: "127.0.0.1" }],
  "stale-cache": [
    { host: "master-1", name: "kube-apiserver", processes: ["master-1/kube-apiserver"] },
    { host: "worker-1", name: "kubelet", processes: ["worker-1/kubelet", "worker-2/kubelet"] },
  ],
  "no-leader": [{ name: "kube-scheduler" }],
  "several-leaders": [{ name: "kube-scheduler", count: 2 }],
  fault: [
    ...HOST_FAULTS.map((fault) => ({ fault, target: "master-2" })),
    { fault: "zone-outage", target: "zone-a" },
    { fault: "registry-outage", target: "" },
    { fault: "cloud-outage", target: "" },
  ],
  "node-down": [true, false].map((detected) => ({ host, detected })),
  "node-not-ready": [{ host }],
  "node-not-registered": [{ host }],
  "node-without-machine": [{ host }],
  "evictions-held": [{ down: 3, total: 4 }],
  "node-condition": [{ host, condition: "DiskPressure" }],
  "node-starting": [{ host }],
  "drain-waits": [{ host, count: 2 }],
  "drain-blocked": [{ host, name, ready: 2, want: 3 }],
  "master-joining": [MASTER],
  "master-leaving": [MASTER],
  "etcd-learner": [MASTER],
  "link-cut": [1, 4].map((others) => ({ host, other: "master-2", others })),
  "component-down": [COMPONENT],
  "component-frozen": [COMPONENT],
  "component-unconnected": [COMPONENT],
  "manifest-ignored": [COMPONENT],
  "component-starting": [COMPONENT],
  requests: [
    { policies: [] },
    { policies: ["deny-all"] },
    { policies: [], source: { workload: `Deployment/default/${name}`, name, status: 404, path: "/shop" } },
  ],
  "no-route": [{ kind: "Service", name }],
  pods: [
    ...CAUSES.flatMap((cause) => [1, 2].map((count) => ({ ...PODS, cause, count }))),
    { ...PODS, cause: "no-scheduler", pod: "web-x7k2p" },
    { ...PODS, cause: "crash", exitsCleanly: true, bare: true },
    { ...PODS, cause: "crash", probe: "liveness" },
    { ...PODS, cause: "unschedulable", blocker: { cause: "preemption", node: host } },
    { ...PODS, cause: "image", rollout: true },
    { ...PODS, cause: "not-ready", remainingContainer: "proxy" },
  ],
  "create-failed": [{ name }, { name, isCronJob: true }],
  "rollout-deadline": [{ name }],
  "rollout-paused": [{ name }],
  held: (["suspended", "partition", "on-delete", "forbid", "gated"] as const).map((reason) => ({
    name,
    reason,
  })),
  deleting: [{ name, kind: "Deployment", finalizers: ["example.com/hold"] }],
  "job-failed": ["DeadlineExceeded", "BackoffLimitExceeded"].map((reason) => ({ name, reason })),
  updating: [
    { name, ready: 2, want: 3, rollout: true },
    { name, ready: 2, want: 3, rollout: false },
    { name, ready: 3, want: 3, rollout: false },
  ],
  "pod-changing": [true, false].map((terminating) => ({ name, terminating })),
  "site-pods": [{ name, count: 2, want: 3 }],
  ...LINK_SAMPLES,
  "failing-call": (
    [
      503,
      "refused",
      "rejected",
      "reset",
      "timeout",
      "unreachable",
      "unknown-host",
      "no-dns",
      "bad-port",
    ] as const
  ).map((failure) => ({ name: "web", target: "api", failure })),
  forbidden: [{ name: "web", verb: "get", resource: "pods/log" }],
  undisclosed: [{}],
  "no-address": [{ name }],
  ...STORAGE_SAMPLES,
  "volume-lost": [{ name: "data-db-0" }],
};

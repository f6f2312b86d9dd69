/** English messages for the problems in the cluster's status. */
import type { HttpErrorSource } from "../../../scene/model/health";
import type { PodView } from "../../../scene/model/pods";
import type {
  ActiveFault,
  PodProblemCause,
  Problem,
  ProblemKey,
  ProblemValues,
} from "../../../scene/model/problems";
import { baseName } from "../../../shared/text/path";
import { etcdProblems } from "./etcd-data";
import { linkProblems } from "./links";
import { plural } from "./plural";

export type ProblemMessages = {
  readonly [Key in ProblemKey]: (values: ProblemValues[Key], link?: Problem["link"]) => string;
};

const FAULTS: Readonly<Record<ActiveFault, (target: string) => string>> = {
  "machine-frozen": (host) => `${host} is frozen`,
  shutdown: (host) => `${host} is shutting down`,
  "disk-full": (host) => `the disk of ${host} is full`,
  "etcd-full": (host) => `etcd on ${host} is full: writes fail`,
  "clock-skew": (host) => `the clock of ${host} is wrong`,
  "certificate-expired": (host) => `the certificate of ${host} has expired`,
  "zone-outage": (zone) => `${zone} has no power`,
  "registry-outage": () => "the image registry is down",
  "cloud-outage": () => "the cloud provider's API is down",
  "slow-disk": (host) => `the disk of ${host} is slow`,
  "slow-link": (host) => `the network of ${host} is slow`,
  "lossy-link": (host) => `${host} loses packets`,
};

/** The singular and plural verb phrase for each cause. */
const CAUSES: Readonly<Record<PodProblemCause, readonly [string, string]>> = {
  crash: ["is crashing", "are crashing"],
  image: ["cannot pull its image", "cannot pull their image"],
  start: ["cannot start its container", "cannot start their container"],
  failed: ["has failed", "have failed"],
  unschedulable: ["cannot be scheduled", "cannot be scheduled"],
  pending: ["is still Pending", "are still Pending"],
  "no-scheduler": ["stays Pending", "stay Pending"],
  "not-ready": ["is not ready", "are not ready"],
  terminating: ["is stuck in Terminating", "are stuck in Terminating"],
  undetected: ["is down, but reported Ready", "are down, but reported Ready"],
  orphan: ["was deleted, but still runs", "were deleted, but still run"],
};

const CALL_FAILURES = {
  refused: "the connection is refused",
  rejected: "its login is rejected",
  reset: "the connection is reset",
  timeout: "gets no response",
  unreachable: "gets no connection",
  "unknown-host": "the name does not resolve",
  "no-dns": "the DNS lookup fails",
  "bad-port": "the port is not a number",
} as const;

const CLEAN_EXIT = ["exits with code 0 and restarts", "exit with code 0 and restart"] as const;

/** By the reason of a Job's condition. */
const JOB_FAILURES: ReadonlyMap<string, string> = new Map([
  ["DeadlineExceeded", ": it exceeded its deadline"],
  ["BackoffLimitExceeded", ": it reached its backoff limit"],
  ["PodFailurePolicy", ": its pod failure policy ended it"],
  ["MaxFailedIndexesExceeded", ": too many indexes failed"],
  ["FailedIndexes", ": an index failed"],
]);

/** Follows "waits for". */
export function blockerText(blocker: NonNullable<PodView["blocker"]>): string {
  if (blocker.cause === "preemption") return `preemption on ${blocker.node}`;
  if (blocker.cause === "mount") return "a volume that failed to mount";
  const { kind, name, key } = blocker;
  return `the missing ${key ? `key ${key} of the ` : ""}${kind === "PersistentVolumeClaim" ? "claim" : kind} ${name}`;
}

function predicatesOf({
  cause,
  probe,
  blocker,
  exitsCleanly,
  isUnknown,
}: ProblemValues["pods"]): readonly string[] {
  if (isUnknown) return ["runs, but is not in etcd", "run, but are not in etcd"];
  if (blocker) return ["waits", "wait"].map((verb) => `${verb} for ${blockerText(blocker)}`);
  if (probe) return [`fails its ${probe} probe and restarts`, `fail their ${probe} probe and restart`];
  return exitsCleanly ? CLEAN_EXIT : CAUSES[cause];
}

/** The ordinary words that can begin a problem's message. */
export const firstWords = /^(?:the|a|no|users|pod|rollout|claim) /;

export const httpErrorText = ({ name, status, path }: HttpErrorSource): string =>
  `${name} returns HTTP ${status}${path ? ` for ${path}` : ""}`;

export const problems: ProblemMessages = {
  "no-quorum": ({ up, total }) => `etcd has no quorum: ${up} of ${plural(total, "member")} up`,
  "no-api": () => "the API is unavailable",
  "no-space": () => "etcd is full: writes fail",
  electing: () => "etcd is electing a leader",
  "slow-writes": ({ micros }) => `a write takes ${(micros / 1e6).toFixed(1)} s`,
  "etcd-members": ({ up, total }) => `etcd: ${up} of ${total} members up`,
  "etcd-split": ({ count }) => `etcd is split into ${count} clusters`,
  "drain-blocked": ({ host, name }) => `the budget ${name} blocks the drain of ${host}`,
  "drain-waits": ({ host, count }) => `the drain of ${host} waits for ${plural(count, "terminating pod")}`,
  "no-leader": ({ name }) => `${name} has no leader`,
  "several-leaders": ({ name, count }) => `${count} instances of ${name} act at once`,
  fault: ({ fault, target }) => FAULTS[fault](target),
  "node-down": ({ host, detected }) => `${host} is down${detected ? "" : ", but reported Ready"}`,
  "node-not-ready": ({ host }) => `${host} is NotReady`,
  "node-not-registered": ({ host }) => `${host} has no Node object`,
  "node-without-machine": ({ host }) => `the Node ${host} has no machine`,
  "evictions-held": ({ down, total }) =>
    `the node controller holds back evictions: ${down} of ${total} nodes in a zone are NotReady`,
  "node-condition": ({ host, condition }) => `${host} reports ${condition}`,
  "master-joining": ({ host }) => `${host} is joining the control plane`,
  "master-leaving": ({ host }) => `${host} is being removed`,
  "etcd-learner": ({ host }) => `etcd on ${host} is still a learner`,
  "node-starting": ({ host }) => `${host} is starting`,
  "link-cut": ({ host, other, others }) => {
    const peer = other === "load-balancer" ? "the API load balancer" : other;
    return `${host} is cut off from ${others <= 1 ? peer : `${others} machines`}`;
  },
  "component-down": ({ name, host }) => `${name} is down on ${host}`,
  "component-frozen": ({ name, host }) => `${name} is frozen on ${host}`,
  "component-unconnected": ({ name, host }) => `${name} on ${host} cannot connect`,
  "manifest-ignored": ({ name, host }) => `${name} on ${host} does not run from its manifest`,
  "component-starting": ({ name, host }) => `${name} is starting on ${host}`,
  requests: ({ policies, source }) =>
    policies.length === 0
      ? `users get errors${source ? `: ${httpErrorText(source)}` : ""}`
      : `a policy blocks users: ${policies.join(", ")}`,
  "no-route": ({ kind, name }) => `users have no route to the ${kind} ${name}`,
  pods: (values) => {
    const { name, cause, count, bare, rollout, pod, remainingContainer } = values;
    if (remainingContainer) return `${name} cannot complete while its container ${remainingContainer} runs`;
    const predicate = predicatesOf(values)[count === 1 ? 0 : 1];
    if (cause === "no-scheduler")
      return `no scheduler runs, so ${count === 1 ? pod : `${count} pods of ${name}`} ${predicate}`;
    return bare
      ? `pod ${name} ${predicate}`
      : `${rollout ? `rollout of ${name}` : name}: ${plural(count, "pod")} ${predicate}`;
  },
  "failing-call": ({ name, target, failure }) =>
    `${name} calls ${target}, but ` +
    (typeof failure === "number" ? `gets HTTP ${failure}` : CALL_FAILURES[failure]),
  forbidden: ({ name, verb, resource }) => `${name} is forbidden to ${verb} ${resource}`,
  "create-failed": ({ name, isCronJob }, link) =>
    `${name} cannot create ${isCronJob ? "Jobs" : "pods"}` +
    (link?.to ? ` without the ServiceAccount ${baseName(link.to)}` : ""),
  "rollout-deadline": ({ name }) => `rollout of ${name}: progress deadline exceeded`,
  "rollout-paused": ({ name }) => `rollout of ${name} is paused`,
  held: ({ name, reason }) =>
    ({
      suspended: `Job ${name} is suspended`,
      partition: `rollout of ${name} waits at its partition`,
      "on-delete": `rollout of ${name} waits until its old pods are deleted`,
      forbid: `CronJob ${name} skips runs while a Job is active`,
      gated: `pod ${name} waits for its scheduling gates`,
    })[reason],
  deleting: ({ kind, name, finalizers }) =>
    `the deletion of ${kind} ${name} waits for the finalizer${finalizers.length === 1 ? "" : "s"} ` +
    finalizers.join(", "),
  "job-failed": ({ name, reason }) => `Job ${name} has failed${JOB_FAILURES.get(reason) ?? ""}`,
  updating: ({ name, ready, want, rollout }) =>
    rollout
      ? `${name} is rolling out`
      : ready < want
        ? `${name}: ${ready} of ${plural(want, "pod")} ready`
        : `${name} is updating its pods`,
  "pod-changing": ({ name, terminating }) => `pod ${name} is ${terminating ? "terminating" : "starting"}`,
  "site-pods": ({ name, count, want }) => `Site ${name}: ${plural(count, "pod")}, ${want} desired`,
  ...etcdProblems,
  ...linkProblems,
  undisclosed: () => "a problem remains",
  "no-address": ({ name }) => `Service ${name} has no external IP`,
  "volume-lost": ({ name }) => `claim ${name} has lost its volume`,
  "claim-held": ({ name, holders }) =>
    `claim ${name} is Terminating, but used by ${plural(holders.length, "pod")}`,
  "volume-held": ({ name, claim }) => `the volume ${name} is Terminating, but bound to ${claim}`,
  "claim-blocked": ({ name, volume }) =>
    `claim ${name} cannot bind: ${volume} is Released until its old claimRef is cleared`,
};

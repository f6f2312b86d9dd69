/** English messages for the replica chart. */
import type { Stretch } from "../../scene/gap/types";
import type { CaptionKey } from "../../scene/narration/caption-messages";

/** Long and short labels. `took` is the elapsed time; `seconds` is a toleration's duration. */
type StretchLabels = (took: string, seconds: number) => readonly [long: string, short: string];

const stretches: Readonly<Record<Stretch["key"], StretchLabels>> = {
  unnoticed: (took) => [`unnoticed ${took}`, "unnoticed"],
  toleration: (_, seconds) => [
    `Kubernetes waits ${seconds} s: the machine may come back`,
    `waits ${seconds} s`,
  ],
  node: () => ["a pod's machine is not ready", "NotReady"],
  unschedulable: () => ["no machine can take a pod", "Pending"],
  scheduler: () => ["waiting for the scheduler", "scheduler"],
  image: () => ["the image cannot be pulled", "no image"],
  backOff: () => ["a container waits for its restart", "restart"],
  config: () => ["a container cannot be started", "cannot start"],
  start: () => ["waiting for a pod to start", "starting"],
  probe: () => ["a pod runs, but does not count as ready", "not ready"],
  termination: () => ["waiting for a pod to end", "ending"],
  missing: () => ["waiting for the controller to create a pod", "too few"],
  surplus: () => ["more replicas run than are desired", "too many"],
};

/** Beats shown as markers. When space is short, earlier entries keep their labels. */
const marks = {
  "quorum-lost": "no majority",
  "api-gone": "no API",
  "node-silent": "NotReady",
  "node-unready": "NotReady",
  "node-deleted": "node deleted",
  "pods-ended": "ended",
  "pods-evicted": "evicted",
  "pods-moved-on": "evicted",
  "pods-preempted": "preempted",
  "quorum-back": "majority back",
  "api-back": "API back",
  "node-ready": "node Ready",
  "deployment-scaled": "scaled",
  "deployment-image": "new image",
  "pods-unplaced": "Pending",
  "pods-rejected": "rejected",
  "pods-restarted": "restarted",
  "pods-waiting": "waiting",
  "pods-unready": "not ready",
  "pods-created": "new pod",
  "pods-ready": "ready",
  "pods-back": "ready",
  "pods-deleted": "deleted",
  "pods-done": "done",
  "pods-placed": "placed",
  "pods-bound": "placed",
  "pods-found": "starting",
  "workloads-settled": "as desired",
  "deployments-done": "as desired",
} satisfies Partial<Record<CaptionKey, string>>;

export const gap = {
  stretches,
  marks,
  copiesOf: "Replicas of",
  none: "There is no workload yet. Create a Deployment, and its replicas are drawn here.",
  desired: "desired",
  believed: "reported",
  actual: "running",
  users: "users",
  otherUsers: "other",
  other: (name: string) => `running in “${name}”`,
  range: "What the chart shows",
  sinceAction: "Since the last action",
  since: (time: string) => `Since ${time}`,
  whole: "The whole run",
  against: (name: string) => `Compare with “${name}”`,
  chart: "Instant on the chart",
  time: "Time",
  changes: "Changes of the replicas",
  failed: (percent: number) => `${percent} % failed`,
  failedOf: (failed: number, total: number) => `${failed} of ${total} requests failed`,
  noneFailed: "no request failed",
  nobody: "nobody asks",
  unchanged: "no change since",
  folded: (changes: number) => `${changes} changes, folded to highs and lows`,
  forgotten: "earlier changes are forgotten",
};

export type GapMessages = typeof gap;

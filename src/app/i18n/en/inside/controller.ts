/** English messages for the controller manager's inside view. */
import { formatShortDuration } from "../../span";
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

const CHANGES = { added: "was added", changed: "has changed", deleted: "was deleted" };
type Change = keyof typeof CHANGES;

const server = (isCloud: boolean): string => (isCloud ? "cloud" : "API server");

export const controller = {
  stations: {
    watch: { title: "Watch", term: "events" },
    copy: { title: "Cache", term: "informer" },
    queue: { title: "Queue", term: "work queue" },
    compare: { title: "Compare", term: "reconcile" },
    act: { title: "Act", term: "write" },
  },
  controllers: "Controllers",
  busy: "Active since your last action",
  rounds: "Recent work",
  cloudApi: "the cloud API",
  makeNamespace: "Create a namespace",
  makeSecret: "Create a token Secret",
  watched: (kind: string, change: Change) => `watch: ${kind} ${CHANGES[change]}`,
  listed: (kind: string, count: number) =>
    `${kind} informer: listed ${count === 1 ? "once" : `${count} times`}, and watches for changes`,
  inEtcd: (kind: string, name: string) => `${kind} ${name} in etcd:`,
  newer: "a newer version",
  byClock: "no change: triggered by a timer",
  watchCut: "watch: no events arrive",
  notThere: "not found",
  itsPods: (count: number) => `its pods: ${count}`,
  itsSets: (count: number) => `its ReplicaSets: ${count}`,
  asOf: (revision: number) => `as of revision ${revision}`,
  onlyName: "It holds only the name, not the change.",
  noQueue: "This loop runs periodically, without a queue.",
  attempt: (count: number) => `attempt ${count}`,
  waiting: (count: number) => `${count} waiting`,
  backoff: (name: string, after: number) => `${name} is retried in ${formatShortDuration(after)}`,
  want: "desired",
  have: "actual",
  readyAddresses: "ready addresses",
  gap: (missing: number) =>
    missing === 0 ? "in sync" : missing > 0 ? `${missing} missing` : `${-missing} too many`,
  provide: (what: string) => `set up ${what}`,
  rewrite: "update the endpoints",
  outOfDate: "out of date",
  silentFor: (seconds: number) => `last heartbeat seen ${seconds} s ago`,
  limit: (seconds: number) => `limit: ${seconds} s`,
  markNotReady: "mark it NotReady",
  noResponse: "no response",
  captions: {
    idle: (who: string) =>
      markedCaption(`The ${who} controller has *nothing to do*.`, "It is waiting for a watch event."),
    tokens: markedCaption(
      "The Token controller only populates *token Secrets*.",
      "Pods get their tokens from the API server, through their kubelet.",
    ),
    watch: (kind: string, name: string, change: Change) =>
      markedCaption(
        `The watch reports that ${kind} *${name}* ${CHANGES[change]}.`,
        "Controllers are not called directly. They react to watch events.",
      ),
    monitors: markedCaption(
      "Every 5 s, the Node controller checks each *heartbeat*.",
      "A failed node can be detected only by its missing heartbeats.",
    ),
    again: markedCaption(
      "The last attempt failed, so the controller *retries*.",
      "Each failure doubles the delay.",
    ),
    timer: markedCaption(
      "The controller's *timer* has expired.",
      "Some work is triggered by time instead of a change.",
    ),
    cache: (kind: string, name: string, isThere: boolean) =>
      markedCaption(
        `The cache has ${isThere ? "" : "no "}${kind} *${name}*.`,
        "The watch keeps the cache up to date. A controller never reads etcd.",
      ),
    queue: (name: string) =>
      markedCaption(
        `The controller adds *${name}* to its work queue.`,
        "Each name is queued only once, even if the object changes repeatedly.",
      ),
    pods: (who: string, want: number, have: number) => {
      const gap =
        want > have ? `${plural(want - have, "pod")} too few` : `${plural(have - want, "pod")} too many`;
      return markedCaption(
        `The ${who} controller counts: *${want === have ? "all pods exist" : gap}*.`,
        "It counts the Pod objects in its cache, and never contacts a node.",
      );
    },
    replicas: (_who: string, want: number, have: number) =>
      markedCaption(
        `The Deployment specifies ${want}. *Its ReplicaSets specify ${have}*.`,
        "This controller does not create pods. It creates and scales ReplicaSets.",
      ),
    addresses: (_who: string, want: number, have: number) =>
      markedCaption(
        `The Service has *${plural(want, "ready pod")}*. Its endpoints list ${have}.`,
        "The controller selects pods by label, and lists their addresses.",
      ),
    silence: (node: string, age: number, limit: number, acts: boolean) =>
      age > limit || (acts && age === limit)
        ? markedCaption(
            `${node} has *stopped sending heartbeats*.`,
            `The limit is ${limit} s. The controller cannot tell whether the node is down or unreachable.`,
          )
        : markedCaption(
            `The last heartbeat from ${node} was *${age} s ago*.`,
            `That is within the limit of ${limit} s, so the controller does not suspect a failure.`,
          ),
    compared: (want: string, have: string) =>
      markedCaption(`Desired state: *${want}*.`, `Actual state: ${have}.`),
    differs: (name: string) => markedCaption(`The stored state of *${name}* is out of date.`),
    agrees: (name: string) =>
      markedCaption(`For ${name} there is *nothing to do*.`, "Most reconciliations end this way."),
    acts: (action: string, isCloud: boolean) =>
      markedCaption(
        `The controller acts: *${action}*.`,
        isCloud
          ? "It calls the cloud provider's API. Core Kubernetes has no provider-specific code."
          : "It only writes to the API server. Other components see the change through watches.",
      ),
    marks: (node: string) =>
      markedCaption(
        `The controller marks ${node} as *NotReady*.`,
        "It only updates the status. Other controllers react to the change.",
      ),
    reports: markedCaption("The controller only *updates the status*.", "kubectl shows this status."),
    waits: (isCloud: boolean) =>
      markedCaption(`The controller *waits* for the ${server(isCloud)}'s response.`),
    broken: markedCaption(
      "The controller stopped *before the response arrived*.",
      "The next leader reconciles again, so no work is lost.",
    ),
    failed: (status: number, isCloud: boolean, retry: number | undefined, message: string) => {
      const why =
        status === 409
          ? "*Another client wrote first*"
          : `The ${server(isCloud)} *${status === 0 ? "does not respond" : "returns an error"}*`;
      return markedCaption(
        `${why}.${retry === undefined ? "" : ` It retries in ${formatShortDuration(retry)}.`}`,
        message,
      );
    },
    backsOff: (name: string) =>
      markedCaption(`${name} failed to sync, and *will be retried*.`, "Each failure doubles the delay."),
  },
};

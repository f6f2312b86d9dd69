/** English messages for the controller manager's inside view. */
import { formatShortDuration } from "../../span";
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

const CHANGES = { added: "is new", changed: "has changed", deleted: "is gone" };
type Change = keyof typeof CHANGES;

const server = (isCloud: boolean): string => (isCloud ? "cloud" : "API server");

export const controller = {
  stations: {
    watch: { title: "Hear of a change", term: "watch" },
    copy: { title: "Its own copy", term: "informer" },
    queue: { title: "To do", term: "work queue" },
    compare: { title: "Compare", term: "reconcile" },
    act: { title: "Act", term: "write" },
  },
  controllers: "Its controllers",
  busy: "It has worked since your last action",
  rounds: "Recent work",
  cloudApi: "the cloud's API",
  makeNamespace: "Make a namespace",
  makeSecret: "Make a token Secret",
  watched: (kind: string, change: Change) => `watch: ${kind} ${CHANGES[change]}`,
  byClock: "no change: its timer wakes it",
  watchCut: "watch: nothing arrives",
  notThere: "not there",
  itsPods: (count: number) => `its pods: ${count}`,
  itsSets: (count: number) => `its ReplicaSets: ${count}`,
  asOf: (revision: number) => `as of revision ${revision}`,
  onlyName: "Only the name. Not what changed.",
  noQueue: "This work goes by the clock, without a queue.",
  attempt: (count: number) => `try number ${count}`,
  waiting: (count: number) => `${count} waiting`,
  backoff: (name: string, after: number) => `${name} comes back in ${formatShortDuration(after)}`,
  want: "want",
  have: "have",
  readyAddresses: "ready addresses",
  gap: (missing: number) =>
    missing === 0 ? "no gap" : missing > 0 ? `${missing} missing` : `${-missing} too many`,
  provide: (what: string) => `set up ${what}`,
  rewrite: "write the list again",
  outOfDate: "out of date",
  silentFor: (seconds: number) => `last heartbeat seen ${seconds} s ago`,
  limit: (seconds: number) => `limit: ${seconds} s`,
  markNotReady: "mark it NotReady",
  noAnswer: "no answer",
  said: {
    idle: (who: string) =>
      markedCaption(
        `The ${who} controller has *nothing to do*.`,
        "It waits until its watch brings a change.",
      ),
    tokens: markedCaption(
      "The Token controller only fills *Secrets made for it*.",
      "Pods get their tokens from the API server, through their kubelet.",
    ),
    watch: (kind: string, name: string, change: Change) =>
      markedCaption(
        `It is notified: ${kind} *${name}* ${CHANGES[change]}.`,
        "Nobody gives a controller orders. It only hears what has changed.",
      ),
    monitors: markedCaption(
      "Every 5 s it checks the *heartbeat* of each node.",
      "A dead machine sends no message. Only its silence shows.",
    ),
    again: markedCaption("The last try failed, so it *tries again*.", "Each failure doubles the wait."),
    timer: markedCaption("Its *timer* has run out.", "Some work is due at a time, and not after a change."),
    copy: (kind: string, name: string, isThere: boolean) =>
      markedCaption(
        `Its own copy has ${isThere ? "" : "no "}${kind} *${name}*.`,
        "The watch keeps that copy up to date. A controller never reads etcd.",
      ),
    queue: (name: string) =>
      markedCaption(
        `It puts the name *${name}* into its queue.`,
        "A name stands there once, however often the object changes.",
      ),
    pods: (who: string, want: number, have: number) => {
      const gap =
        want > have ? `${plural(want - have, "pod")} too few` : `${plural(have - want, "pod")} too many`;
      return markedCaption(
        `The ${who} controller counts: *${want === have ? "all pods are there" : gap}*.`,
        "It counts in its own copy. It has never seen a machine.",
      );
    },
    replicas: (_who: string, want: number, have: number) =>
      markedCaption(
        `The Deployment wants ${want}. *Its ReplicaSets ask for ${have}*.`,
        "This controller makes no pods. It only makes and sizes ReplicaSets.",
      ),
    addresses: (_who: string, want: number, have: number) =>
      markedCaption(
        `The Service has *${plural(want, "ready pod")}*. Its list has ${have}.`,
        "It finds the pods by their labels, and lists their addresses.",
      ),
    silence: (node: string, age: number, limit: number, acts: boolean) =>
      age > limit || (acts && age === limit)
        ? markedCaption(
            `${node} has been *silent for too long*.`,
            `The limit is ${limit} s. It cannot know whether the machine is dead or cut off.`,
          )
        : markedCaption(
            `It last saw a heartbeat of ${node} *${age} s ago*.`,
            `That is within the limit of ${limit} s.`,
          ),
    compared: (want: string, have: string) => markedCaption(`It wants *${want}*.`, `It has: ${have}.`),
    differs: (name: string) => markedCaption(`What is written about *${name}* is out of date.`),
    agrees: (name: string) =>
      markedCaption(`For ${name} there is *nothing to do*.`, "Most rounds end like this."),
    acts: (action: string, isCloud: boolean) =>
      markedCaption(
        `It acts: *${action}*.`,
        isCloud
          ? "For that it calls the cloud's API. Kubernetes itself knows no cloud."
          : "It only writes to the API server. Others hear of that by their own watch.",
      ),
    marks: (node: string) =>
      markedCaption(
        `It marks ${node} as *NotReady*.`,
        "It only writes that down. Other controllers react to it.",
      ),
    reports: markedCaption("It only *reports* how things stand.", "That is the status which kubectl shows."),
    waits: (isCloud: boolean) => markedCaption(`It *waits* for the ${server(isCloud)}'s answer.`),
    broken: markedCaption(
      "It stopped *before the answer came*.",
      "The next leader compares anew, so no work is lost.",
    ),
    failed: (status: number, isCloud: boolean, retry: number | undefined, message: string) => {
      const why =
        status === 409
          ? "*Somebody else wrote first*"
          : `The ${server(isCloud)} *${status === 0 ? "does not answer" : "refuses"}*`;
      return markedCaption(
        `${why}.${retry === undefined ? "" : ` It tries again in ${formatShortDuration(retry)}.`}`,
        message,
      );
    },
    backsOff: (name: string) =>
      markedCaption(`${name} has failed, and *waits for its next try*.`, "Each failure doubles the wait."),
  },
};

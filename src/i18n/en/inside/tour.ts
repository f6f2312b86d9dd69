/** English messages for the tour of an action. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const tour = {
  title: (action: string) => `Follow: ${action}`,
  close: "End the tour",
  back: "Back to the tour",
  position: (at: number, all: number, isOpen: boolean) => `${at} of ${all}${isOpen ? "+" : ""}`,
  pending: "More may follow",
  you: "You",
  apiServer: "API server",
  scheduler: "scheduler",
  controller: (name: string) => `${name} controller`,
  rows: {
    action: "action",
    sends: "sends",
    gets: "gets",
    sees: "sees",
    checks: "checks",
    answers: "answers",
    wants: "wants",
    counts: "counts",
    finds: "finds",
    does: "does",
    writes: "writes",
    deletes: "deletes",
    reports: "reports",
    disks: "on disk",
  },
  fits: (fit: number, all: number) => `it fits ${fit} of ${plural(all, "node")}`,
  unbound: (pod: string) => `${pod}, without a node`,
  request: markedCaption("You send *a request* to the API server.", "You talk to no other component."),
  action: (action: string) =>
    markedCaption(
      `It starts with you: *${action}*.`,
      "The next stops show what the components did after that.",
    ),
  accepted: markedCaption(
    "The API server checks the request, and *accepts it*.",
    "It starts nothing. It has etcd store the change.",
  ),
  stored: (have: number, all: number) =>
    markedCaption(
      `etcd *stores the change* on ${have} of ${plural(all, "disk")}.`,
      "That is a majority, so the change counts.",
    ),
  creates: (who: string, missing: number, created: number) =>
    markedCaption(
      `The ${who} counts ${plural(missing, "pod")} too few, and *creates ${created}*.`,
      "So far a new pod is only a record in etcd.",
    ),
  deletes: (who: string, extra: number, deleted: number) =>
    markedCaption(
      `The ${who} counts ${plural(extra, "pod")} too many, and *deletes ${deleted}*.`,
      "It only marks the record. Stopping a pod is the kubelet's job.",
    ),
  resizes: (want: number) =>
    markedCaption(
      `The Deployment controller *asks its ReplicaSet for ${plural(want, "pod")}*.`,
      "It makes no pods itself.",
    ),
  lists: (who: string, count: number) =>
    markedCaption(
      `The ${who} now lists *${plural(count, "ready address", "ready addresses")}*.`,
      "A Service sends requests only to those.",
    ),
  removes: (who: string, object: string) => markedCaption(`The ${who} *deletes ${object}*.`),
  marks: (who: string, node: string) => markedCaption(`The ${who} marks ${node} as *NotReady*.`),
  acts: (who: string, action: string) => markedCaption(`The ${who} acts: *${action}*.`),
  binds: (pod: string, node: string) => markedCaption(`The scheduler *picks ${node}* for ${pod}.`),
  starts: (pod: string) =>
    markedCaption(`The kubelet has containerd *start ${pod}*.`, "Then it reports to the API server."),
  stops: (pod: string) => markedCaption(`The kubelet has containerd *stop ${pod}*.`),
  routes: (service: string, count: number) =>
    markedCaption(`kube-proxy's rules now lead ${service} to *${plural(count, "pod")}*.`),
  waiting: markedCaption("Now *time has to pass*.", "The next stop appears as soon as a component acts."),
  over: markedCaption("*No other component* has acted on it so far.", "The map shows how things stand now."),
  cut: markedCaption(
    "That was *the beginning*.",
    "More followed. Look inside a component to see its recent work.",
  ),
};

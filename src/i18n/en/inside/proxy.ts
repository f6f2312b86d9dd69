/** English messages for kube-proxy's inside view. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const proxy = {
  stations: {
    watch: { title: "Hear of changes", term: "watch" },
    copy: { title: "Its own copy", term: "Service, EndpointSlice" },
    rules: { title: "Rules", term: "in the kernel" },
    address: { title: "A request", term: "of a user" },
    rule: { title: "Rules", term: "in the kernel" },
    pod: { title: "The pods", term: "as they actually are" },
  },
  send: "Send one request",
  fromHere: "from this machine",
  nodePort: "node port",
  clusterIp: "cluster IP",
  writes: "writes the rules; no request passes through it",
  orphaned: "kube-proxy has ended; its rules stay and still work",
  ready: (ready: number, known: number) => `${ready} of ${known} ready`,
  share: (total: number) => (total === 1 ? "all" : `1 in ${total}`),
  count: (rules: number) => plural(rules, "rule"),
  noTarget: "no pod to lead to",
  believed: (node: string) => ({ title: `${node} is Ready`, term: "the API still says" }),
  on: (node: string) => `on ${node}`,
  troubles: {
    "no-power": (node: string) => `${node} has no power`,
    cut: (node: string) => `no way to ${node}`,
    gone: () => "it is gone",
    closed: () => "nothing listens there",
    hangs: () => "it hangs",
  },
  outcomes: { waiting: "waits…", answered: "answered", refused: "refused", silent: "no answer" },
  idle: markedCaption(
    "On each machine, a Service is *a list of rules*.",
    "kube-proxy changes them when it is notified.",
  ),
  dead: (dead: number, total: number) =>
    markedCaption(
      `${dead} of ${plural(total, "rule")} ${dead === 1 ? "leads" : "lead"} to *a pod that cannot answer*.`,
      "The rules follow what the cluster believes, not what runs.",
    ),
  since: (service: string, total: number) =>
    markedCaption(
      `By now ${service} has *${plural(total, "rule")}* here.`,
      "The rules have changed since that round.",
    ),
  said: {
    watch: (kind: string, service: string) =>
      markedCaption(
        `It is notified about the *${kind}* ${kind === "Service" ? "" : "of "}${service}.`,
        "The kube-proxy of every machine watches the same objects.",
      ),
    copy: (service: string, ready: number) =>
      markedCaption(
        `In its own copy, ${service} has *${plural(ready, "ready address", "ready addresses")}*.`,
        "It checks no pod itself. It believes the EndpointSlice.",
      ),
    rules: (total: number, before: number, isLocal: boolean) =>
      markedCaption(
        `It writes *${plural(total, "rule")}* into the kernel` +
          `${before === total || before === 0 ? "" : `, in place of ${before}`}.`,
        isLocal
          ? "The traffic policy is Local: only pods on this machine get a rule."
          : "Each rule turns the address of the Service into the address of one pod.",
      ),
    removed: (service: string) =>
      markedCaption(
        `It *removes the rules* that led to pods of ${service}.`,
        "New requests to that address fail.",
      ),
    address: (address: string, isUser: boolean) =>
      markedCaption(
        `${isUser ? "A user" : "This machine"} sends a request to *${address}*.`,
        "No program listens at the address of a Service. There are only rules.",
      ),
    lost: markedCaption("The request *does not reach* these rules.", "It is stopped on its way to them."),
    rule: (ip: string, total: number, isSticky: boolean) =>
      markedCaption(
        `A rule changes its address to *${ip}*.`,
        isSticky
          ? "Session affinity keeps each client with the pod that it got first."
          : `The kernel ${total === 1 ? "has only this one" : `picks one of ${total} by chance`}. ` +
              "kube-proxy takes no part.",
      ),
    noRule: (isLocal: boolean) =>
      markedCaption(
        "*No rule* leads to a pod.",
        `The Service has no ready pod${isLocal ? " on this machine" : ""}, so requests fail.`,
      ),
    waiting: (pod: string) =>
      markedCaption(`The request *waits* for ${pod}.`, "Its sender gives up after 2 s."),
    answered: (pod: string, status: number) =>
      markedCaption(
        `*${pod}* answers${status > 0 ? ` with ${status}` : ""}.`,
        "The sender sees only the address of the Service.",
      ),
    refused: (pod: string) =>
      markedCaption(`At ${pod} the request is *refused*.`, "A rule does not try another pod."),
    silent: (pod: string) =>
      markedCaption(`*No answer* comes from ${pod}.`, "A rule does not check whether its pod is alive."),
  },
};

/** English messages for kube-proxy's inside view. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const proxy = {
  stations: {
    watch: { title: "Watch", term: "events" },
    copy: { title: "Cache", term: "Service, EndpointSlice" },
    rules: { title: "Rules", term: "in the kernel" },
    address: { title: "A request", term: "from a user" },
    rule: { title: "Rules", term: "in the kernel" },
    pod: { title: "The pods", term: "actual state" },
  },
  send: "Send one request",
  fromHere: "from this machine",
  nodePort: "node port",
  clusterIp: "cluster IP",
  writes: "writes the rules; no request passes through it",
  orphaned: "kube-proxy has stopped; its rules still apply",
  ready: (ready: number, known: number) => `${ready} of ${known} ready`,
  share: (total: number) => (total === 1 ? "all" : `1 in ${total}`),
  count: (rules: number) => plural(rules, "rule"),
  noTarget: "no endpoints",
  believed: (node: string) => ({ title: `${node} is Ready`, term: "as last reported" }),
  on: (node: string) => `on ${node}`,
  problems: {
    "no-power": (node: string) => `${node} has no power`,
    cut: (node: string) => `no route to ${node}`,
    gone: () => "not running",
    closed: () => "the port is closed",
    hangs: () => "not responding",
  },
  outcomes: { waiting: "waiting…", answered: "responded", refused: "refused", silent: "no response" },
  idle: markedCaption(
    "On each node, a Service is *a list of rules*.",
    "kube-proxy updates them when a Service or its endpoints change.",
  ),
  dead: (dead: number, total: number) =>
    markedCaption(
      `${dead} of ${plural(total, "rule")} ${dead === 1 ? "routes" : "route"} to *an unavailable pod*.`,
      "The rules reflect the reported state, which can lag behind the actual state.",
    ),
  since: (service: string, total: number) =>
    markedCaption(
      `${service} now has *${plural(total, "rule")}* here.`,
      "The rules have changed since that round.",
    ),
  captions: {
    watch: (kind: string, service: string) =>
      markedCaption(
        `kube-proxy sees a change to the *${kind}* ${kind === "Service" ? "" : "of "}${service}.`,
        "On every node, kube-proxy watches the same objects.",
      ),
    cache: (service: string, ready: number) =>
      markedCaption(
        `In the cache, ${service} has *${plural(ready, "ready address", "ready addresses")}*.`,
        "kube-proxy does not probe pods. It relies on the EndpointSlice.",
      ),
    rules: (total: number, before: number, isLocal: boolean) =>
      markedCaption(
        `kube-proxy writes *${plural(total, "rule")}* into the kernel` +
          `${before === total || before === 0 ? "" : `, replacing ${before}`}.`,
        isLocal
          ? "The traffic policy is Local: only pods on this node get a rule."
          : "Each rule translates the Service's address to the address of one pod.",
      ),
    removed: (service: string) =>
      markedCaption(
        `kube-proxy *removes the rules* for the pods of ${service}.`,
        "New requests to that address fail.",
      ),
    address: (address: string, isUser: boolean) =>
      markedCaption(
        `${isUser ? "A user" : "This machine"} sends a request to *${address}*.`,
        "No process listens on a Service's address. It exists only in the rules.",
      ),
    lost: markedCaption("The request *does not reach* these rules.", "It is dropped earlier on its path."),
    rule: (ip: string, total: number, isSticky: boolean) =>
      markedCaption(
        `A rule rewrites the destination to *${ip}*.`,
        isSticky
          ? "Session affinity routes each client to the same pod every time."
          : `The kernel ${total === 1 ? "has only one endpoint" : `picks one of ${total} at random`}. ` +
              "kube-proxy is not involved.",
      ),
    noRule: (isLocal: boolean) =>
      markedCaption(
        "*No rule* routes to a pod.",
        `The Service has no ready pod${isLocal ? " on this node" : ""}, so requests fail.`,
      ),
    waiting: (pod: string) =>
      markedCaption(`The request *waits* for ${pod}.`, "The client times out after 2 s."),
    answered: (pod: string, status: number) =>
      markedCaption(
        `*${pod}* responds${status > 0 ? ` with ${status}` : ""}.`,
        "The client sees only the address of the Service.",
      ),
    refused: (pod: string) =>
      markedCaption(`${pod} *refuses* the connection.`, "The rules do not retry with another pod."),
    silent: (pod: string) =>
      markedCaption(`${pod} *does not respond*.`, "The rules do not check whether a pod is healthy."),
  },
};

/** Stories about the scheduler's placements and messages. Each needs exclusive use of the nodes. */
import { at, textIn } from "../../../../shared/data/record";
import {
  budget,
  cpu,
  deployment,
  HOSTNAME,
  labelled,
  object,
  onNode,
  pod,
  selector,
  SLEEPER,
  spread,
} from "./manifests";
import type { Step, Stories } from "./story-runner";
import { includeObjects, apply, gone, mark, note, patch, ready, snapshot, timed } from "./steps";

const notePlacement = note("pods on each node", (play) => {
  const nodes = play.all("pods").map((it) => textIn(at(it, "spec"), "nodeName") || "none");
  const counts = [...new Set(nodes)].map(
    (node) => `${node.replace(/-\d/, "")}:${nodes.filter((it) => it === node).length}`,
  );
  return counts.sort().join(" ");
});

function affinity(kind: string, app: string): object {
  const term = { topologyKey: HOSTNAME, labelSelector: selector(app) };
  return { affinity: { [kind]: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };
}

const priority = (name: string, value: number, more = {}): object =>
  object("scheduling.k8s.io/v1", "PriorityClass", name, { value, ...more });
const victim = (name: string, priorityClassName: string, host: string): object =>
  pod(
    name,
    { priorityClassName, terminationGracePeriodSeconds: 6, ...onNode(host) },
    { ...SLEEPER, ...cpu("3") },
  );
const large = (name: string, priorityClassName: string): Step => [
  apply(pod(name, { priorityClassName }, cpu("3"))),
  3,
];
const tolerating = (more = {}): object => ({
  ...onNode("worker-3"),
  tolerations: [{ key: "a", operator: "Exists", ...more }],
});
const whereIs = (name: string): Step => `get pod ${name} -o 'jsonpath={.spec.nodeName}'`;

export const SCHEDULING: Stories = {
  unschedulable: [
    apply(
      pod("cpu", {}, cpu("9")),
      pod("both", {}, { resources: { requests: { cpu: "9", memory: "90Gi" } } }),
      pod("gpu", {}, { resources: { limits: { "example.com/gpu": 1 } } }),
      pod("selector", onNode("none")),
      pod("master", onNode("master-1")),
      pod("friend", affinity("podAffinity", "none")),
      pod("gated", { schedulingGates: [{ name: "example.com/a" }] }),
      pod("foreign", { schedulerName: "nobody" }),
      pod("rack", spread("rack", { topologyKey: "rack" })),
      pod("classless", { priorityClassName: "absent" }),
      pod("runtime", { runtimeClassName: "absent" }),
    ),
    4,
    "get pods",
    snapshot("gated"),
    patch("pod gated", { spec: { schedulingGates: null } }),
    ready(1),
    "delete pod --all",
  ],
  apart: [
    apply(deployment("web", { replicas: 4 }, affinity("podAntiAffinity", "web"))),
    ready(3),
    notePlacement,
    apply(pod("shunned", {}, {}, labelled("web"))),
  ],
  ports: [
    apply(deployment("web", { replicas: 4 }, {}, { ports: [{ containerPort: 80, hostPort: 8080 }] })),
    ready(3),
    notePlacement,
  ],
  skew: [apply(deployment("web", { replicas: 5 }, spread("web", {}))), ready(3), notePlacement],
  even: [
    apply(deployment("web", { replicas: 9 }, {}, cpu("100m"))),
    ready(9),
    notePlacement,
    "scale deploy web --replicas 30",
    ready(30),
    notePlacement,
  ],
  emptiest: [
    apply(pod("a", onNode("worker-1"), cpu("2")), pod("b", onNode("worker-3"), cpu("3"))),
    ready(2),
    apply(pod("c", {}, cpu("500m"))),
    ready(3),
    whereIs("c"),
  ],
  preempt: [
    apply(
      priority("low", 1),
      priority("mid", 5),
      priority("high", 9),
      priority("polite", 9, { preemptionPolicy: "Never" }),
    ),
    1,
    apply(
      victim("guarded", "low", "worker-1"),
      victim("middle", "mid", "worker-2"),
      victim("lowest", "low", "worker-3"),
      budget("guarded", "guarded", { minAvailable: 1 }),
    ),
    ready(3),
    large("polite", "polite"),
    snapshot("polite"),
    "delete pod polite",
    ["first", "second", "third"].map((name) => [
      large(name, "high"),
      snapshot(name),
      ready(3),
      whereIs(name),
    ]),
    large("fourth", "high"),
    "delete pc low mid high polite",
  ],
  taints: [
    includeObjects(/^worker-3$/),
    apply(
      pod("plain", onNode("worker-3")),
      pod("brief", tolerating({ effect: "NoExecute", tolerationSeconds: 5 })),
      pod("always", tolerating()),
    ),
    ready(3),
    "taint node worker-3 a=b:NoExecute",
    mark,
    apply(pod("new", onNode("worker-3"))),
    timed("the toleration is over", gone("pods", "brief"), 2),
    "taint node worker-3 a-",
    ready(2),
  ],
};

/** Stories about unreachable, drained and deleted nodes. */
import { at, listIn } from "../../../../shared/data/record";
import {
  budget,
  daemonSet,
  deployment,
  hostTerm,
  job,
  onNode,
  pod,
  service,
  spread,
  statefulSet,
} from "./manifests";
import { nameOf, type StoryRunner, type Step, type Stories } from "./story-runner";
import {
  includeObjects,
  apply,
  hasNoExecuteTaint,
  has,
  isDeleted,
  mark,
  note,
  patch,
  power,
  ready,
  snapshot,
  timed,
  until,
} from "./steps";

const DRAIN = "drain worker-1 --pod-selector app";
const OUT_OF_SERVICE = "taint node worker-1 node.kubernetes.io/out-of-service";
const EXCLUDE_MASTERS = "label node master-1 master-2 master-3 node.kubernetes.io/exclude-disruption";
const SHORT_TOLERATIONS = ["unreachable", "not-ready"].map((key) => ({
  key: `node.kubernetes.io/${key}`,
  operator: "Exists",
  effect: "NoExecute",
  tolerationSeconds: 20,
}));

function prefer(host: string): object {
  const term = { weight: 100, preference: hostTerm(host) };
  return { affinity: { nodeAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [term] } } };
}

const web = (replicas: number): object => deployment("web", { replicas }, spread("web"));
const database = (host: string): object =>
  statefulSet("db", { replicas: 1, serviceName: "db" }, prefer(host));
const podsOn = (play: StoryRunner, node: string): string[] =>
  play.all("pods").flatMap((it) => (at(it, "spec.nodeName") === node ? nameOf(it) : []));
const unknown = (count: number): Step =>
  until(
    `${count} nodes are unknown`,
    (play) => play.all("nodes").filter((it) => has(it, "Ready", "Unknown")).length === count,
  );
const untainted = until("no taints", (play) =>
  play.all("nodes").every((it) => listIn(at(it, "spec.taints")).length === 0),
);
const evicted = (name: string): Step =>
  timed(`${name} is evicted`, (play) => isDeleted(play.one("pods", name)), 1.5, 330);

const evictWeb = note("eviction", async (play) => {
  const name = podsOn(play, "worker-1").find((it) => it.startsWith("web"));
  const { status, headers, body } = await play.target.request({
    method: "POST",
    path: `/api/v1/namespaces/drain/pods/${name}/eviction`,
    body: { apiVersion: "policy/v1", kind: "Eviction", metadata: { name } },
  });
  return { status, retryAfter: headers["retry-after"], body };
});

export const UNREACHABLE_NODE: Stories = {
  silent: [
    includeObjects(/^worker-2$/),
    apply(
      web(3),
      service("web"),
      database("worker-2"),
      daemonSet("agent"),
      pod("bare", onNode("worker-2")),
      pod("hasty", { ...onNode("worker-2"), tolerations: SHORT_TOLERATIONS }),
      job("sleep 3000", {}, onNode("worker-1")),
    ),
    ready(10),
    apply(budget("web", "web", { minAvailable: 2 })),
    10,
    power("off", "worker-2"),
    unknown(1),
    until("NoExecute", (play) => hasNoExecuteTaint(play.one("nodes"))),
    mark,
    8,
    snapshot("unknown"),
    "get pods,deploy,ds,sts,pdb",
    evicted("hasty"),
    evicted("bare"),
    40,
    snapshot("evicted"),
    "get pods,deploy,ds,sts,pdb",
    power("on", "worker-2"),
    unknown(0),
    untainted,
    ready(8),
    "get deploy,ds,sts,pdb",
  ],
};

export const NODES: Stories = {
  drain: [
    includeObjects(/^worker-1$/),
    apply(
      web(3),
      daemonSet("agent"),
      pod("bare", onNode("worker-1")),
      deployment("cache", {}, { ...prefer("worker-1"), volumes: [{ name: "v", emptyDir: {} }] }),
    ),
    ready(8),
    apply(budget("web", "web", { minAvailable: 3 })),
    2,
    "get pdb",
    DRAIN,
    evictWeb,
    apply(budget("second", "web", { maxUnavailable: 1 })),
    2,
    evictWeb,
    "delete pdb second",
    patch("pdb web", { spec: { minAvailable: 2 } }),
    2,
    `${DRAIN} --ignore-daemonsets --force --delete-emptydir-data --timeout 40s`,
    ready(7),
    snapshot("drained"),
    "uncordon worker-1",
  ],
  "out-of-service": [
    includeObjects(/^worker-1$/),
    apply(database("worker-1"), daemonSet("agent")),
    ready(4),
    power("off", "worker-1"),
    unknown(1),
    7,
    `${OUT_OF_SERVICE}=nodeshutdown:NoExecute`,
    mark,
    timed("db-0 has left", (play) => !podsOn(play, "worker-1").includes("db-0"), 20),
    3,
    `${OUT_OF_SERVICE}-`,
    power("on", "worker-1"),
    untainted,
    ready(4),
  ],
  // This story does not restore the deleted node.
  "delete-node": [
    includeObjects(/^worker-3$/),
    apply(web(3), service("web"), daemonSet("agent"), database("worker-3")),
    ready(7),
    "delete node worker-3",
    mark,
    10,
    snapshot("soon"),
    "get pods,ds,deploy",
    timed("its pods are gone", (play) => podsOn(play, "worker-3").length === 0, 20),
    ready(6),
    "get lease worker-3 -n kube-node-lease",
  ],
};

const zone = (first: number): string[] => [0, 3, 6].map((step) => `worker-${first + step}`);
const ALL = [1, 2, 3].flatMap(zone);
const begin: Step = [includeObjects(/^worker-/), apply(web(9)), ready(9)];
const end: Step = [power("on", ...ALL), unknown(0), untainted, ready(9)];
const count = (when: string): Step =>
  note(when, (play) => ({
    noExecute: play.all("nodes").filter(hasNoExecuteTaint).length,
    readyPods: play.all("pods").filter((it) => has(it, "Ready")).length,
  }));

/** Each zone has a master and three workers. */
export const ZONES: Stories = {
  "zone-partial": [
    begin,
    power("off", ...zone(1)),
    unknown(3),
    30,
    count("three of a zone's four"),
    power("on", "worker-1"),
    unknown(2),
    27,
    count("two of four"),
    end,
  ],
  "zone-full": [
    `${EXCLUDE_MASTERS}=`,
    begin,
    power("off", ...zone(1)),
    unknown(3),
    power("off", ...ALL),
    33,
    count("a whole zone"),
    unknown(9),
    15,
    count("all zones"),
    power("on", ...zone(2)),
    unknown(6),
    33,
    count("one zone is back"),
    end,
    `${EXCLUDE_MASTERS}-`,
  ],
  "all-workers": [begin, power("off", ...ALL), unknown(9), 30, count("all workers"), end],
};

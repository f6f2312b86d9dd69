/** Builds etcd's rows for one workload. */
import { at } from "../../shared/data/record";
import { findKind } from "../../kubernetes/api/registry";
import { conditionHolds, isDeleting, isPodReady, objectKey } from "../../kubernetes/api/objects/meta";
import { podSummary } from "../../kubernetes/api/printing/pod";
import { compileLabelMap } from "../../kubernetes/api/requests/selector";
import type { ApiObject, EndpointSlice, Node, Pod, Service } from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { podProblem } from "../../cluster/diagnosis/pod";
import { isNodeReady } from "../gap/wait";
import { versionsOf } from "../inspection/archive";
import { markOf, shortNameOf } from "../objects/object-node";
import type { RecordField, RecordValue, RecordView } from "./types";
import { hasKind, type Workload } from "./workload";

/** With more pods than this, the last row stands for all that are not listed. */
const MAX_POD_ROWS = 6;
/** The number of listed ReplicaSets without replicas. */
const MAX_EMPTY_SETS = 1;

type CountKey = Exclude<RecordValue["key"], "text">;
type Health = RecordView["health"];
type Counter = readonly [key: CountKey, path: string, fallback?: number];

const REPLICAS: readonly [Counter, Counter] = [
  ["replicas", "spec.replicas", 1],
  ["ready", "status.readyReplicas"],
];
/** The spec and the status of the kinds that differ from `REPLICAS`. */
const COUNTERS: ReadonlyMap<string, readonly [Counter, Counter]> = new Map([
  [
    "DaemonSet",
    [
      ["nodes", "status.desiredNumberScheduled"],
      ["ready", "status.numberReady"],
    ],
  ],
  [
    "Job",
    [
      ["completions", "spec.completions", 1],
      ["succeeded", "status.succeeded"],
    ],
  ],
  [
    "HorizontalPodAutoscaler",
    [
      ["replicas", "status.desiredReplicas"],
      ["replicas", "status.currentReplicas"],
    ],
  ],
]);

const countIn = (object: ApiObject, [, path, fallback = 0]: Counter): number =>
  Number(at(object, path) ?? fallback);

function subjectOf(object: ApiObject): string {
  return `${findKind(object.apiVersion, object.kind)?.resource}/${objectKey(object)}`;
}

function podHealth(pod: Pod): Health {
  if (isDeleting(pod)) return "pending";
  if (podProblem(pod)) return "failing";
  return isPodReady(pod) || pod.status.phase === "Succeeded" ? "ok" : "pending";
}

const readyEndpoints = ({ endpoints }: EndpointSlice): number =>
  (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;

/** A ready pod says so, since kubectl's STATUS is `Running` whether or not it is ready. */
const podStatus = (pod: Pod): string =>
  podHealth(pod) === "ok" && isPodReady(pod) ? "Ready" : podSummary(pod).status;

class Rows {
  readonly #cluster: Cluster;
  readonly #time: number;
  readonly #versions = new Map<ApiObject, ReturnType<typeof versionsOf>>();

  constructor(cluster: Cluster, time: number) {
    this.#cluster = cluster;
    this.#time = time;
  }

  /** The retained versions of an object up to the time, oldest first. */
  #versionsOf(object: ApiObject): ReturnType<typeof versionsOf> {
    let versions = this.#versions.get(object);
    if (!versions) {
      const all = versionsOf(this.#cluster, subjectOf(object));
      versions = (all.at(-1)?.at ?? 0) > this.#time ? all.filter((one) => one.at <= this.#time) : all;
      this.#versions.set(object, versions);
    }
    return versions;
  }

  /** The time of the write that gave `read(object)` its value. */
  #changedAt<T extends ApiObject>(object: T, read: (version: T) => string | number): number {
    const value = read(object);
    const isVersion = (one: ApiObject | undefined): one is T => one?.metadata.uid === object.metadata.uid;
    const versions = this.#versionsOf(object);
    const differing = versions.findLastIndex((one) => !isVersion(one.object) || read(one.object) !== value);
    return versions[differing + 1]?.at ?? 0;
  }

  #text<T extends ApiObject>(object: T, read: (version: T) => string): RecordField {
    return { value: { key: "text", text: read(object) }, changedAt: this.#changedAt(object, read) };
  }

  #sum<T extends ApiObject>(key: CountKey, objects: readonly T[], read: (version: T) => number): RecordField {
    let [count, changedAt] = [0, 0];
    for (const object of objects) {
      count += read(object);
      if ((this.#versionsOf(object).at(-1)?.at ?? 0) > changedAt)
        changedAt = Math.max(changedAt, this.#changedAt(object, read));
    }
    return { value: { key, count }, changedAt };
  }

  #row(object: ApiObject, spec: RecordField, status: RecordField, health: Health): RecordView {
    const {
      kind,
      metadata: { name = "", uid = "" },
    } = object;
    const id = `${kind}/${objectKey(object)}`;
    const about = kind === "Pod" ? [uid] : kind === "Service" ? [id, objectKey(object)] : [id];
    const entity = markOf(subjectOf(object), object);
    return { id, kind, shortName: shortNameOf(kind, name), entity, about, spec, status, health };
  }

  counted(object: ApiObject): RecordView {
    const [spec, status] = COUNTERS.get(object.kind) ?? REPLICAS;
    const field = (counter: Counter): RecordField =>
      this.#sum(counter[0], [object], (one) => countIn(one, counter));
    const hasFailed = hasKind(object, "Job") && conditionHolds(object.status.conditions, "Failed");
    const health = hasFailed
      ? "failing"
      : countIn(object, spec) === countIn(object, status)
        ? "ok"
        : "pending";
    return this.#row(object, field(spec), field(status), health);
  }

  /** A ReplicaSet without replicas is listed only if it is the last one that was scaled to zero. */
  replicaSets({ replicaSets }: Workload): RecordView[] {
    const rows = replicaSets.map((set) => ({ row: this.counted(set), isEmpty: set.spec.replicas === 0 }));
    const empty = rows
      .filter(({ isEmpty }) => isEmpty)
      .sort((a, b) => b.row.spec.changedAt - a.row.spec.changedAt);
    const dropped = new Set(empty.slice(MAX_EMPTY_SETS));
    return rows.filter((one) => !dropped.has(one)).map(({ row }) => row);
  }

  #pod(pod: Pod): RecordView {
    const node = this.#text(pod, ({ spec }) => spec.nodeName ?? "");
    return this.#row(pod, node, this.#text(pod, podStatus), podHealth(pod));
  }

  /** Lists the narrated pods first, then those that are not ready, then those that changed last. */
  pods(pods: readonly Pod[], narrated: ReadonlySet<string>): RecordView[] {
    const ranked = pods.map((pod, index) => {
      const health = podHealth(pod);
      const rank = 2 * Number(narrated.has(pod.metadata.uid)) + Number(health !== "ok");
      return { pod, index, health, rank, changedAt: this.#versionsOf(pod).at(-1)?.at ?? 0 };
    });
    ranked.sort((a, b) => b.rank - a.rank || b.changedAt - a.changedAt);
    const unlisted = ranked.splice(pods.length > MAX_POD_ROWS ? MAX_POD_ROWS - 1 : Infinity);
    const createdAt = (pod: Pod): number => this.#changedAt(pod, () => 0);
    const rows = ranked
      .sort((a, b) => createdAt(a.pod) - createdAt(b.pod) || a.index - b.index)
      .map(({ pod }) => this.#pod(pod));
    const rest = unlisted.map(({ pod }) => pod);
    if (rest[0] === undefined) return rows;
    const healths = new Set(unlisted.map(({ health }) => health));
    const folded: RecordView = {
      ...several("Pod", rest[0].metadata.namespace, rest.length),
      about: [],
      spec: this.#sum("scheduled", rest, ({ spec }) => (spec.nodeName ? 1 : 0)),
      status: this.#sum("ready", rest, (pod) => Number(isPodReady(pod))),
      health: healths.has("failing") ? "failing" : healths.has("pending") ? "pending" : "ok",
    };
    return [...rows, folded];
  }

  service(service: Service, slices: readonly EndpointSlice[]): RecordView {
    const selector = this.#text(service, ({ spec }) => compileLabelMap(spec.selector).toString());
    const health = slices.some((slice) => readyEndpoints(slice) > 0) ? "ok" : "pending";
    return this.#row(service, selector, this.#sum("endpoints", slices, readyEndpoints), health);
  }

  nodes(nodes: readonly Node[]): RecordView {
    return {
      ...several("Node", "", nodes.length),
      about: nodes.map(({ metadata }) => metadata.name),
      spec: this.#sum("nodes", nodes, () => 1),
      status: this.#sum("ready", nodes, (node) => Number(isNodeReady(node))),
      health: nodes.every(isNodeReady) ? "ok" : "failing",
    };
  }
}

function several(
  kind: string,
  namespace: string,
  count: number,
): Pick<RecordView, "id" | "kind" | "shortName" | "entity" | "count"> {
  return { id: `${kind}/${namespace}/*`, kind, shortName: "", entity: "", count };
}

export function recordsOf(
  cluster: Cluster,
  workload: Workload,
  time: number,
  narrated: ReadonlySet<string>,
): RecordView[] {
  const { autoscaler, object, pods, service, slices, nodes } = workload;
  const rows = new Rows(cluster, time);
  return [
    ...[autoscaler, object].flatMap((one) => (one && !hasKind(one, "Pod") ? rows.counted(one) : [])),
    ...rows.replicaSets(workload),
    ...rows.pods(pods, narrated),
    ...(service ? [rows.service(service, slices)] : []),
    rows.nodes(nodes),
  ];
}

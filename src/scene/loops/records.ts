/** Builds etcd's rows for one workload. */
import { deepEqual } from "../../shared/data/deep-equal";
import { findKind } from "../../kubernetes/api/registry";
import { isDeleting, isPodReady, objectKey } from "../../kubernetes/api/objects/meta";
import type {
  ApiObject,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Node,
  Pod,
  Service,
} from "../../kubernetes/api/types";
import type { Cluster } from "../../cluster/cluster";
import { workloadProgress, type Progress } from "../../cluster/diagnosis/progress";
import { isAttachment, isClaim } from "../captions/volume-caption";
import { isNodeReady } from "../gap/wait";
import { versionsOf } from "../inspection/archive";
import { markOf, shortNameOf } from "../objects/object-node";
import { imageVersionsOf } from "./image-versions";
import { specOf, statusOf } from "./record-values";
import type { VolumeGroup } from "./storage";
import { isBoundOrAttached, shortVolumeName, storageHealthOf } from "./storage-values";
import type { CountKey, RecordField, RecordValue, RecordView } from "./types";
import { isKind } from "../objects/stored";
import type { Workload } from "./workload";

/** With more pods than this, the last row stands for all that are not listed. */
const MAX_POD_ROWS = 6;
/** The number of listed ReplicaSets without replicas. */
const MAX_EMPTY_SETS = 1;
/** The number of a CronJob's newest Jobs that are listed. */
const MAX_JOB_ROWS = 2;
/** With more volumes than this, one is listed, and a row for each kind stands for the others. */
const MAX_LISTED_VOLUMES = 2;

type Health = RecordView["health"];

const NO_SPEC: RecordField = { value: { key: "text", text: "" }, changedAt: 0 };

function subjectOf(object: ApiObject): string {
  return `${findKind(object.apiVersion, object.kind)?.resource}/${objectKey(object)}`;
}

function healthOf(progress: Progress): Health {
  if (progress.state === "failed") return "failing";
  return progress.state === "current" || (progress.state === "held" && !progress.isWaiting)
    ? "ok"
    : "pending";
}

const podHealth = (pod: Pod): Health => healthOf(workloadProgress(pod));

const worstOf = (healths: readonly Health[]): Health =>
  healths.includes("failing") ? "failing" : healths.includes("pending") ? "pending" : "ok";

const objectsOf = ({ claim, volume, attachments }: VolumeGroup): ApiObject[] =>
  [claim, volume, ...attachments].flatMap((object) => object ?? []);

/** The id by which captions name a claim, a volume or an attachment. */
const storageIdOf = (object: ApiObject): string =>
  isClaim(object) ? `Volume/${objectKey(object)}` : `${object.kind}//${object.metadata.name}`;

const readyEndpoints = ({ endpoints }: EndpointSlice): number =>
  (endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length;

class Rows {
  readonly #cluster: Cluster;
  readonly #time: number;
  readonly #versions = new Map<ApiObject, ReturnType<typeof versionsOf>>();
  readonly #imageVersions: ReadonlyMap<ApiObject, string>;

  constructor(cluster: Cluster, time: number, imageVersions: ReadonlyMap<ApiObject, string>) {
    this.#cluster = cluster;
    this.#time = time;
    this.#imageVersions = imageVersions;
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
  #changedAt<T extends ApiObject>(object: T, read: (version: T) => RecordValue | number): number {
    const value = read(object);
    const isVersion = (one: ApiObject | undefined): one is T => one?.metadata.uid === object.metadata.uid;
    const versions = this.#versionsOf(object);
    const differing = versions.findLastIndex(
      (one) => !isVersion(one.object) || !deepEqual(read(one.object), value),
    );
    return versions[differing + 1]?.at ?? 0;
  }

  #field(object: ApiObject, read: (version: ApiObject) => RecordValue): RecordField {
    return { value: read(object), changedAt: this.#changedAt(object, read) };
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

  row(object: ApiObject, health: Health): RecordView {
    const {
      kind,
      metadata: { name = "", uid = "", finalizers = [] },
    } = object;
    const id = `${kind}/${objectKey(object)}`;
    const about = kind === "Pod" ? [uid] : kind === "Service" ? [id, objectKey(object)] : [id];
    const entity = kind === "CronJob" ? `workload:${id}` : markOf(subjectOf(object), object);
    const [spec, status] = [this.#field(object, specOf), this.#field(object, statusOf)];
    const createdAt = this.#changedAt(object, () => 0);
    const state = isDeleting(object) ? ({ health: "pending", finalizers } as const) : { health };
    const row = {
      id,
      kind,
      shortName: shortNameOf(kind, name),
      entity,
      about,
      createdAt,
      spec,
      status,
      ...state,
    };
    const imageVersion = this.#imageVersions.get(object);
    return imageVersion ? { ...row, imageVersion } : row;
  }

  autoscaler(autoscaler: HorizontalPodAutoscaler): RecordView {
    const { currentReplicas = 0, desiredReplicas = 0 } = autoscaler.status;
    return this.row(autoscaler, currentReplicas === desiredReplicas ? "ok" : "pending");
  }

  /** A ReplicaSet without replicas is listed only if it is the last one that was scaled to zero. */
  replicaSets({ replicaSets, progressOf }: Workload): RecordView[] {
    const rows = replicaSets.map((set) => ({
      row: this.row(set, healthOf(progressOf(set))),
      isEmpty: set.spec.replicas === 0,
    }));
    const empty = rows
      .filter(({ isEmpty }) => isEmpty)
      .sort((a, b) => b.row.spec.changedAt - a.row.spec.changedAt);
    const dropped = new Set(empty.slice(MAX_EMPTY_SETS));
    return rows.filter((one) => !dropped.has(one)).map(({ row }) => row);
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
      .map(({ pod, health }) => this.row(pod, health));
    const rest = unlisted.map(({ pod }) => pod);
    if (rest[0] === undefined) return rows;
    const folded: RecordView = {
      ...several("Pod", rest[0].metadata.namespace, rest.length),
      about: [],
      spec: this.#sum("scheduled", rest, ({ spec }) => (spec.nodeName ? 1 : 0)),
      status: this.#sum("ready", rest, (pod) => Number(isPodReady(pod))),
      health: worstOf(unlisted.map(({ health }) => health)),
    };
    return [...rows, folded];
  }

  #storageRow(object: ApiObject, health: Health): RecordView {
    const { kind, metadata } = object;
    const id = `${kind}/${metadata.namespace ?? ""}/${metadata.name}`;
    const shortName = shortVolumeName(metadata.name ?? "");
    return { ...this.row(object, health), id, shortName, about: [storageIdOf(object)] };
  }

  /** Of many volumes, lists the narrated one, else one that is not ready, else the first. */
  storage(groups: readonly VolumeGroup[], narrated: ReadonlySet<string>): RecordView[] {
    const all = groups.map(objectsOf);
    const blocked = new Set<ApiObject | undefined>(
      groups.flatMap(({ claim, released }) => (released ? [claim, released] : [])),
    );
    const healthIn = (object: ApiObject): Health =>
      blocked.has(object) ? "failing" : storageHealthOf(object);
    const rowOf = (object: ApiObject): RecordView => this.#storageRow(object, healthIn(object));
    if (all.length <= MAX_LISTED_VOLUMES) return all.flat().map(rowOf);
    const listed =
      all.find((objects) => objects.some((object) => narrated.has(storageIdOf(object)))) ??
      all.find((objects) => objects.some((object) => healthIn(object) !== "ok")) ??
      all[0];
    const rest = all.filter((objects) => objects !== listed).flat();
    const folded = [...new Set(rest.map(({ kind }) => kind))].map((kind): RecordView => {
      const objects = rest.filter((object) => object.kind === kind);
      const key = objects.some(isAttachment) ? "attached" : "bound";
      return {
        ...several(kind, objects[0]?.metadata.namespace ?? "", objects.length),
        about: objects.map(storageIdOf),
        spec: NO_SPEC,
        status: this.#sum(key, objects, (object) => Number(isBoundOrAttached(object))),
        health: worstOf(objects.map(healthIn)),
      };
    });
    return [...(listed ?? []).map(rowOf), ...folded];
  }

  /** The Service, and one row for its slices. */
  service(service: Service, slices: readonly EndpointSlice[]): RecordView[] {
    const { type } = service.spec;
    const lacksAddress = type === "LoadBalancer" && !service.status.loadBalancer?.ingress?.length;
    const row = this.row(service, lacksAddress ? "pending" : "ok");
    if (slices[0] === undefined) return [row];
    const { namespace } = service.metadata;
    const sliceRow: RecordView = {
      ...(slices.length === 1
        ? this.row(slices[0], "ok")
        : several("EndpointSlice", namespace, slices.length)),
      about: row.about,
      spec: NO_SPEC,
      status: this.#sum("endpoints", slices, readyEndpoints),
      health: slices.some((slice) => readyEndpoints(slice) > 0 && !isDeleting(slice)) ? "ok" : "pending",
    };
    return [row, sliceRow];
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
  volumes: readonly VolumeGroup[],
  time: number,
  narrated: ReadonlySet<string>,
): RecordView[] {
  const { autoscaler, object, jobs, pods, service, slices, nodes, progressOf } = workload;
  const owners = object && !isKind(object, "Pod") ? [object, ...jobs.slice(-MAX_JOB_ROWS)] : [];
  const rows = new Rows(cluster, time, imageVersionsOf(workload));
  return [
    ...(autoscaler ? [rows.autoscaler(autoscaler)] : []),
    ...owners.map((one) => rows.row(one, healthOf(progressOf(one)))),
    ...rows.replicaSets(workload),
    ...rows.pods(pods, narrated),
    ...rows.storage(volumes, narrated),
    ...(service ? rows.service(service, slices) : []),
    rows.nodes(nodes),
  ];
}

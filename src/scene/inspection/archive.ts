import type { ApiObject, Event, Node, Pod } from "../../kubernetes/api/types";
import { decode, StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import type { Cluster } from "../../cluster/cluster";
import type { Micros } from "../../machine/kernel/time";

/** Above this many versions, the older half is dropped. */
const MAX_VERSIONS = 10_000;

/** A version of an object, valid from `at` until the next one. `object` is undefined after deletion. */
interface Version {
  readonly at: Micros;
  readonly object: ApiObject | undefined;
}

/** A creation or an update by a user or by the installer, and not by a component or a pod. */
export interface UserWrite {
  readonly subject: string;
  readonly at: Micros;
  readonly prev: ApiObject | undefined;
  readonly next: ApiObject;
}

/** The stored objects at one point in time. */
export interface Records {
  /** Looks up an object by fact subject, such as `pods/default/web-1` or `nodes/worker-1`. */
  readonly get: (subject: string) => ApiObject | undefined;
  readonly podByUid: (uid: string) => Pod | undefined;
  readonly pods: () => readonly Pod[];
  readonly nodes: () => readonly Node[];
  readonly events: () => readonly Event[];
}

/** Stores every object version seen in the trace, for inspecting a cluster's past. */
class Archive {
  /** Never compacted, since it grows only with the history. */
  readonly userWrites: UserWrite[] = [];
  readonly #cluster: Cluster;
  readonly #versions = new Map<string, Version[]>();
  #lastFact = 0;
  #count = 0;
  /** The compaction threshold. Each existing object keeps at least one version. */
  #limit = MAX_VERSIONS;
  /** The earliest time that can be queried. */
  #since: Micros = 0;
  /** `Recorded.startedOver` at the last full read of etcd. */
  #startedOver: number | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  follow(): void {
    const { trace } = this.#cluster.kernel;
    if (trace.lastFact === this.#lastFact) return;
    for (const { kind, subject, at, data } of trace.factsAfter(this.#lastFact)) {
      if (kind !== "object") continue;
      const { prev, next, type, user } = data;
      if (next && type !== "status" && !user.startsWith("system:"))
        this.userWrites.push({ subject, at, prev, next });
      // A twin's initial objects have no write in the trace.
      if (prev && !this.#versions.has(subject)) this.#add(subject, { at: 0, object: prev });
      // Old facts no longer hold their objects.
      if (next !== undefined || type === "delete") this.#add(subject, { at, object: next });
    }
    this.#lastFact = trace.lastFact;
    this.#readEtcd();
    if (this.#count > this.#limit) this.#compact();
  }

  /** Reads the changes that leave no facts: a twin's initial objects, and restored backups. */
  #readEtcd(): void {
    const { recorded, kernel } = this.#cluster;
    recorded.refresh();
    if (recorded.resetCount === this.#startedOver || recorded.revision <= 1) return;
    const isFirst = this.#startedOver === undefined;
    this.#startedOver = recorded.resetCount;
    const at = isFirst ? 0 : kernel.now;
    if (!isFirst) for (const subject of this.#versions.keys()) this.#add(subject, { at, object: undefined });
    for (const { value, modRevision } of recorded.entries()) {
      if (!(value instanceof StoredValue)) continue;
      const { subject } = value.write;
      if (subject === "" || (isFirst && this.#versions.has(subject))) continue;
      this.#add(subject, { at, object: decode(value, modRevision) });
    }
  }

  versionsOf(subject: string): readonly Version[] {
    return this.#versions.get(subject) ?? [];
  }

  subjects(): readonly string[] {
    return [...this.#versions.keys()];
  }

  /** Returns undefined if that time has been compacted. */
  at(time: Micros): Records | undefined {
    if (time < this.#since) return undefined;
    const get = (subject: string): ApiObject | undefined =>
      this.#versions.get(subject)?.findLast(({ at }) => at <= time)?.object;
    const all = (prefix: string): ApiObject[] =>
      [...this.#versions.keys()]
        .filter((subject) => subject.startsWith(prefix))
        .flatMap((subject) => get(subject) ?? []);
    const pods = (): Pod[] => all("pods/") as Pod[];
    return {
      get,
      podByUid: (uid) => pods().find(({ metadata }) => metadata.uid === uid),
      pods,
      nodes: () => all("nodes/") as Node[],
      events: () => all("events/") as Event[],
    };
  }

  /** The last version of a pod at or before this time. */
  lastOf(uid: string, time: Micros): Pod | undefined {
    for (const [subject, versions] of this.#versions) {
      if (!subject.startsWith("pods/")) continue;
      const found = versions.findLast(({ at, object }) => at <= time && object?.metadata.uid === uid);
      if (found !== undefined) return found.object as Pod;
    }
    return undefined;
  }

  #add(subject: string, version: Version): void {
    const known = this.#versions.get(subject);
    if (known === undefined) this.#versions.set(subject, [version]);
    else known.push(version);
    this.#count++;
  }

  #compact(): void {
    const times = [...this.#versions.values()]
      .flatMap((all) => all.map(({ at }) => at))
      .sort((a, b) => a - b);
    this.#since = times[times.length >> 1] ?? 0;
    this.#count = 0;
    for (const [subject, all] of this.#versions) {
      const first = all.findLastIndex(({ at }) => at <= this.#since);
      const kept = all.slice(Math.max(0, first));
      if (kept.length === 1 && kept[0]?.object === undefined) this.#versions.delete(subject);
      else this.#versions.set(subject, kept);
      this.#count += kept.length;
    }
    this.#limit = Math.max(MAX_VERSIONS, 2 * this.#count);
  }
}

const archives = new WeakMap<Cluster, Archive>();

function archiveOf(cluster: Cluster): Archive {
  let archive = archives.get(cluster);
  if (archive === undefined) archives.set(cluster, (archive = new Archive(cluster)));
  return archive;
}

/** Archives the writes since the last call. Call it regularly, since old facts drop their objects. */
export const updateArchive = (cluster: Cluster): void => archiveOf(cluster).follow();

/** The last version of a deleted pod at or before a time; undefined if it has been compacted. */
export function lastRecordOf(cluster: Cluster, uid: string, time: Micros): Pod | undefined {
  updateArchive(cluster);
  return archiveOf(cluster).lastOf(uid, time);
}

/** The stored objects at a time; undefined if it has been compacted. */
export function recordsAt(cluster: Cluster, time: Micros): Records | undefined {
  updateArchive(cluster);
  return archiveOf(cluster).at(time);
}

/** The retained versions of an object, oldest first. */
export function versionsOf(cluster: Cluster, subject: string): readonly Version[] {
  updateArchive(cluster);
  return archiveOf(cluster).versionsOf(subject);
}

/** The subjects of all objects with a retained version. */
export const subjectsOf = (cluster: Cluster): readonly string[] => archiveOf(cluster).subjects();

/** Oldest first. */
export function userWritesOf(cluster: Cluster): readonly UserWrite[] {
  updateArchive(cluster);
  return archiveOf(cluster).userWrites;
}

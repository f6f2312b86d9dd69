import type { ApiObject, Event, Node, Pod } from "../sim/api/types";
import { decode, StoredValue } from "../sim/apiserver/storage/stored-value";
import type { Cluster } from "../sim/cluster/cluster";
import type { Micros } from "../sim/kernel/time";

/** Versions of objects that are kept; when there are more, the older half goes. */
const MOST_VERSIONS = 10_000;

/** A version of an object, from its time on until the next; undefined: it was deleted. */
interface Version {
  readonly at: Micros;
  readonly object: ApiObject | undefined;
}

/** What was recorded at one time. */
export interface Records {
  /** `subject` as facts name it: `pods/default/web-1`, `nodes/worker-1`. */
  readonly get: (subject: string) => ApiObject | undefined;
  readonly podByUid: (uid: string) => Pod | undefined;
  readonly pods: () => readonly Pod[];
  readonly nodes: () => readonly Node[];
  readonly events: () => readonly Event[];
}

/** Every version of every object that facts told of, so that one can look into the past of a cluster. */
class Archive {
  readonly #cluster: Cluster;
  readonly #versions = new Map<string, Version[]>();
  #lastFact = 0;
  #count = 0;
  /** With more versions than this the older ones go; objects that live keep one each. */
  #limit = MOST_VERSIONS;
  /** Nothing is known of the time before. */
  #since: Micros = 0;
  /** `Recorded.startedOver` when etcd was last read whole. */
  #startedOver: number | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  follow(): void {
    const { trace } = this.#cluster.kernel;
    if (trace.lastFact === this.#lastFact) return;
    for (const { kind, subject, at, data } of trace.factsAfter(this.#lastFact)) {
      if (kind !== "object") continue;
      const { prev, next, type } = data;
      // What a twin begins with was written by nobody.
      if (prev && !this.#versions.has(subject)) this.#add(subject, { at: 0, object: prev });
      // Of what happened too long ago, facts hold no objects any more.
      if (next !== undefined || type === "delete") this.#add(subject, { at, object: next });
    }
    this.#lastFact = trace.lastFact;
    this.#readEtcd();
    if (this.#count > this.#limit) this.#forgetOld();
  }

  /** No fact tells of what a twin begins with, nor of what a restored backup brings and takes. */
  #readEtcd(): void {
    const { recorded, kernel } = this.#cluster;
    recorded.refresh();
    if (recorded.startedOver === this.#startedOver || recorded.revision <= 1) return;
    const isFirst = this.#startedOver === undefined;
    this.#startedOver = recorded.startedOver;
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

  /** Undefined for a time so long ago that it was forgotten. */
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

  /** A pod as it was recorded last before this time. */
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

  #forgetOld(): void {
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
    this.#limit = Math.max(MOST_VERSIONS, 2 * this.#count);
  }
}

const archives = new WeakMap<Cluster, Archive>();

function archiveOf(cluster: Cluster): Archive {
  let archive = archives.get(cluster);
  if (archive === undefined) archives.set(cluster, (archive = new Archive(cluster)));
  return archive;
}

/** Notes what was written since the last call. Facts grow slim with age: to be called every now and then. */
export const keepRecords = (cluster: Cluster): void => archiveOf(cluster).follow();

/** A pod that is gone, as it was recorded last before a time; undefined when that is not known any more. */
export function lastRecordOf(cluster: Cluster, uid: string, time: Micros): Pod | undefined {
  keepRecords(cluster);
  return archiveOf(cluster).lastOf(uid, time);
}

/** What was recorded at a time; undefined when that is not known any more. */
export function recordsAt(cluster: Cluster, time: Micros): Records | undefined {
  keepRecords(cluster);
  return archiveOf(cluster).at(time);
}

/** Those of an object that are kept, the oldest first. */
export function versionsOf(cluster: Cluster, subject: string): readonly Version[] {
  keepRecords(cluster);
  return archiveOf(cluster).versionsOf(subject);
}

/** Of every object of which a version is kept. */
export const subjectsOf = (cluster: Cluster): readonly string[] => archiveOf(cluster).subjects();

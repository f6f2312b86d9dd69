/** Turns the `watch` export into informers that feed the work queue. */
import { isRecord, textsIn } from "../../shared/data/record";
import { controllerOf, joinKey, objectKey } from "../../kubernetes/api/objects/meta";
import type { ResourceDefinition } from "../../kubernetes/api/resource";
import type { ApiObject } from "../../kubernetes/api/types";
import type { Informer } from "../../kubernetes/client/informer";
import type { RestClient } from "../../kubernetes/client/rest-client";
import type { WorkQueue } from "../../kubernetes/client/work-queue";
import { TIMED_OUT, within, type Task } from "../../machine/kernel/task";
import { SECOND } from "../../machine/kernel/time";
import type { Faults } from "./faults";
import { FatalProblem, printable } from "./limits";
import { NO_KIND_MATCH, type RestMapper } from "./rest-mapper";

interface WatchSpec {
  readonly for: string;
  readonly owns: readonly string[];
  readonly reads: readonly string[];
  /** The source line of the export. */
  readonly line: number | undefined;
}

/** Informers by kind, `watch.for` first. */
export type Caches = ReadonlyMap<string, Informer<ApiObject>>;

export interface ApiAccess {
  readonly client: RestClient;
  readonly mapper: RestMapper;
  readonly faults: Faults;
  readonly log: (text: string) => void;
}

/** A definition that was applied together with the controller may need a moment to be served. */
const DISCOVERY_ATTEMPTS = 3;
const PERMANENT_LIST_FAILURES: ReadonlySet<number | undefined> = new Set([403, 404, 405]);

export function parseWatch(watch: unknown, source: string): WatchSpec {
  const index = source.split("\n").findIndex((text) => /\b(?:const|let|var) watch\b/.test(text));
  const line = index < 0 ? undefined : index + 1;
  const example = 'Example: export const watch = { for: "Site", owns: ["Pod"] };';
  const invalid = (why: string): FatalProblem =>
    new FatalProblem("startup", printable(`${why}. ${example}`), line);
  if (!isRecord(watch)) throw invalid("the object watch is not exported");
  const { for: kind, owns = [], reads = [], ...others } = watch;
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) throw invalid(`watch.${unknown} is unknown; the fields are for, owns and reads`);
  if (typeof kind !== "string") throw invalid("watch.for must be the name of one kind");
  const kindsIn = (field: string, value: unknown): readonly string[] => {
    if (Array.isArray(value) && textsIn(value).length === value.length) return [...new Set(textsIn(value))];
    throw invalid(`watch.${field} must be an array of kinds`);
  };
  return { for: kind, owns: kindsIn("owns", owns), reads: kindsIn("reads", reads), line };
}

function* resolveKind({ mapper, log }: ApiAccess, kind: string, line?: number): Task<ResourceDefinition> {
  for (let misses = 0; ; yield SECOND) {
    const def = yield* mapper.resolve(kind);
    if (def.ok) return def.value;
    const message = printable(def.error.message ?? "");
    if (def.error.reason !== NO_KIND_MATCH) log(`Waiting for the API server: ${message}`);
    else if (++misses === DISCOVERY_ATTEMPTS) throw new FatalProblem("unknown-kind", message, line);
  }
}

function* startInformer(api: ApiAccess, kind: string, line?: number): Task<Informer<ApiObject>> {
  const { client, faults } = api;
  const informer = faults.createInformer(client, yield* resolveKind(api, kind, line));
  informer.start(client.process);
  while ((yield* within(informer.synced, 5 * SECOND)) === TIMED_OUT) {
    const list = yield* client.list(informer.def, undefined, { limit: 1, quiet: true });
    if (!list.ok && PERMANENT_LIST_FAILURES.has(list.error.code))
      throw new FatalProblem("unknown-kind", `cannot watch ${kind}: ${list.error.message}`, line);
  }
  return informer;
}

/** Returns once all caches have synced, with every existing key enqueued. */
export function* startWatches(api: ApiAccess, watch: WatchSpec, queue: WorkQueue): Task<Caches> {
  const primary = yield* startInformer(api, watch.for, watch.line);
  const caches = new Map([[watch.for, primary]]);
  for (const kind of [...watch.owns, ...watch.reads])
    if (!caches.has(kind)) caches.set(kind, yield* startInformer(api, kind, watch.line));

  const onChange = (kind: string, handle: (object: ApiObject) => void): void =>
    caches.get(kind)?.addHandler({
      onAdd: handle,
      onDelete: handle,
      onUpdate(old, next) {
        handle(old);
        handle(next);
      },
    });
  const enqueue = (object: ApiObject): void => queue.add(objectKey(object));
  const enqueueOwner = (object: ApiObject): void => {
    const owner = controllerOf(object);
    if (owner?.kind === watch.for)
      queue.add(joinKey(primary.def.namespaced ? object.metadata.namespace : undefined, owner.name));
  };
  // Adding a handler replays the cache, which would enqueue all keys once per cached object.
  let isReplaying = true;
  const enqueueAll = (): void => {
    if (!isReplaying) for (const object of primary.values()) enqueue(object);
  };
  onChange(watch.for, enqueue);
  for (const kind of watch.owns) onChange(kind, enqueueOwner);
  for (const kind of watch.reads) onChange(kind, enqueueAll);
  isReplaying = false;
  return caches;
}

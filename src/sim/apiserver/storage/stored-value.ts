/**
 * An object's value in etcd: the object by reference, and its writer for the trace.
 *
 * The resourceVersion is known only once etcd has applied the write. So a value is encoded with a placeholder that
 * the first decoder fills in, once for all API servers and watchers. Each value belongs to a single write.
 */
import { assert } from "../../../shared/assert";
import { copyWith } from "../../api/copy";
import type { ApiObject, ObjectMeta } from "../../api/types";
import type { KeyValue } from "../../etcd/records";
import type { Kernel } from "../../kernel/kernel";
import type { RequestRound } from "../request-round";

export type WriteType = "create" | "update" | "status" | "delete";

/** The data of a fact of kind `object`. */
export interface ObjectFact {
  readonly verb: string;
  readonly type: WriteType;
  readonly prev: ApiObject | undefined;
  readonly next: ApiObject | undefined;
  readonly user: string;
}

/** Who wrote what; it becomes a fact when the first API server learns that it was committed. */
export interface Write {
  readonly verb: string;
  readonly type: WriteType;
  /** `pods/default/web-1`; of a custom kind `shirts.example.com/default/blue`. */
  readonly subject: string;
  readonly user: string;
  readonly host: string;
  readonly process: string;
  /** Heartbeats leave no fact. */
  readonly quiet: boolean;
  /** The newest fact in the chain of causes of the request. */
  readonly story: number;
  /** Both are dropped once the fact is recorded. */
  prev: ApiObject | undefined;
  next: ApiObject | undefined;
  /** Id of its fact; 0 until recorded. */
  fact: number;
}

export interface EncryptionKey {
  readonly provider: string;
  /** Precedes the ciphertext in etcd, e.g. `k8s:enc:aescbc:v1:key1:`. */
  readonly prefix: string;
  readonly secret: string;
}

const encryptionKeys = new WeakMap<ApiObject, EncryptionKey>();

/** The key that a stored object was written with; undefined for plain text. */
export const encryptionKeyOf = (object: ApiObject): EncryptionKey | undefined => encryptionKeys.get(object);

export const isSameKey = (a: EncryptionKey | undefined, b: EncryptionKey | undefined): boolean =>
  a?.prefix === b?.prefix && a?.secret === b?.secret;

export class StoredValue {
  readonly object: ApiObject;
  readonly write: Write;
  revision = 0;

  constructor(object: ApiObject, write: Write) {
    this.object = object;
    this.write = write;
  }

  /** What whoever reads etcd sees before noise, and not the object. */
  get seal(): string {
    return encryptionKeyOf(this.object)?.prefix ?? "";
  }
}

/** Makes the value for a write. Copies the outer object and its metadata, so that they are the value's own. */
export function encode(object: ApiObject, write: Write, key?: EncryptionKey): StoredValue {
  const metadata: ObjectMeta = copyWith(object.metadata, { resourceVersion: "" });
  const stored = copyWith(object, { metadata });
  write.next = stored;
  if (key !== undefined) encryptionKeys.set(stored, key);
  return new StoredValue(stored, write);
}

/** The object of a value that was last changed at `revision`, with its resourceVersion. */
export function decode(value: unknown, revision: number): ApiObject {
  assert(value instanceof StoredValue, "a key of a resource holds an object");
  if (value.revision === 0) {
    value.revision = revision;
    value.object.metadata.resourceVersion = String(revision);
  }
  if (value.revision === revision) return value.object;
  // What was proposed while somebody took a cluster apart may have been written in both halves.
  const metadata: ObjectMeta = copyWith(value.object.metadata, { resourceVersion: String(revision) });
  const copy = copyWith(value.object, { metadata });
  const key = encryptionKeyOf(value.object);
  if (key !== undefined) encryptionKeys.set(copy, key);
  return copy;
}

/** The rounds of writes, until these are recorded. */
export const writers = new WeakMap<Write, RequestRound>();

/** Records that a write was committed, unless that was done; what follows in this event is its consequence. */
export function recordWrite(kernel: Kernel, write: Write): void {
  if (write.quiet) return;
  if (write.fact > 0) {
    kernel.follow(write.fact);
    return;
  }
  kernel.follow(write.story);
  const { verb, type, prev, next, user } = write;
  const data: ObjectFact = { verb, type, prev, next, user };
  write.fact = kernel.fact("object", write.subject, data, { host: write.host, process: write.process }).id;
  const round = kernel.rounds && writers.get(write);
  if (round) {
    writers.delete(write);
    kernel.rounds?.attributeFact(write.fact, round);
    if (user === round.user?.name) round.stored = next ?? prev;
  }
  write.prev = undefined;
  write.next = undefined;
}

/** Records writes that are first seen in these entries, because their writer died before the acknowledgement. */
export function recordUnacknowledged(kernel: Kernel, entries: readonly KeyValue[]): void {
  const unacknowledged = entries.filter(
    ({ value }) => value instanceof StoredValue && isUnacknowledged(value.write),
  );
  if (unacknowledged.length === 0) return;
  const reader = kernel.context;
  unacknowledged.sort((a, b) => a.modRevision - b.modRevision);
  for (const { value } of unacknowledged) if (value instanceof StoredValue) recordWrite(kernel, value.write);
  kernel.adopt(reader);
}

const isUnacknowledged = ({ quiet, fact }: Write): boolean => !quiet && fact === 0;

/** Who removed an object: the value is gone from etcd, but everyone who knew the object knows this reference. */
const removals = new WeakMap<ApiObject, Write>();

/** Notes who is about to remove `object`. */
export function noteRemoval(object: ApiObject, write: Write): void {
  removals.set(object, write);
}

/** Who removed `object`; undefined when nobody did (its lease ran out). */
export function removalOf(object: ApiObject): Write | undefined {
  return removals.get(object);
}

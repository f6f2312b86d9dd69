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
import type { Kernel } from "../../../machine/kernel/kernel";
import type { RequestRound } from "../request-round";

export type WriteType = "create" | "update" | "status" | "delete";

/** The data of a fact of kind `object`. */
export interface ObjectFact {
  readonly verb: string;
  readonly type: WriteType;
  readonly prev: ApiObject | undefined;
  readonly next: ApiObject | undefined;
  readonly user: string;
  /** Distinguishes the controllers, which share one user. */
  readonly userAgent?: string | undefined;
}

/** Describes a write. It is recorded as a fact when the first API server observes the commit. */
export interface Write {
  readonly verb: string;
  readonly type: WriteType;
  /** For example `pods/default/web-1`, or `shirts.example.com/default/blue` for a custom resource. */
  readonly subject: string;
  readonly user: string;
  readonly userAgent?: string | undefined;
  /** The PID of the client, which it cannot choose as it can its user. For observers only. */
  readonly sender?: number | undefined;
  readonly host: string;
  readonly process: string;
  /** True for heartbeats, which are not traced. */
  readonly quiet: boolean;
  /** The latest fact in the request's causal chain. */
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

  /** The prefix that precedes the ciphertext in a raw etcd read; empty if unencrypted. */
  get seal(): string {
    return encryptionKeyOf(this.object)?.prefix ?? "";
  }
}

/** Encodes a value for a write. Shallow-copies the object and its metadata, so that the value owns them. */
export function encode(object: ApiObject, write: Write, key?: EncryptionKey): StoredValue {
  const metadata: ObjectMeta = copyWith(object.metadata, { resourceVersion: "" });
  const stored = copyWith(object, { metadata });
  write.next = stored;
  if (key !== undefined) encryptionKeys.set(stored, key);
  return new StoredValue(stored, write);
}

/** Decodes a value, setting its resourceVersion to `revision`. */
export function decode(value: unknown, revision: number): ApiObject {
  assert(value instanceof StoredValue, "a key of a resource holds an object");
  if (value.revision === 0) {
    value.revision = revision;
    value.object.metadata.resourceVersion = String(revision);
  }
  if (value.revision === revision) return value.object;
  // If the etcd cluster was split, both halves may have committed this value at different revisions.
  const metadata: ObjectMeta = copyWith(value.object.metadata, { resourceVersion: String(revision) });
  const copy = copyWith(value.object, { metadata });
  const key = encryptionKeyOf(value.object);
  if (key !== undefined) encryptionKeys.set(copy, key);
  return copy;
}

/** Maps each write to its request round until the write is recorded. */
export const writers = new WeakMap<Write, RequestRound>();

/** Records a committed write once, and makes it the cause of the rest of the current event. */
export function recordWrite(kernel: Kernel, write: Write): void {
  if (write.quiet) return;
  if (write.fact > 0) {
    kernel.follow(write.fact);
    return;
  }
  kernel.follow(write.story);
  const { verb, type, prev, next, user, userAgent } = write;
  const data: ObjectFact = { verb, type, prev, next, user, userAgent };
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

/** Delete writes, keyed by object reference because etcd no longer holds the value. */
const removals = new WeakMap<ApiObject, Write>();

/** Registers the write that is about to delete `object`. */
export function noteRemoval(object: ApiObject, write: Write): void {
  removals.set(object, write);
}

/** Returns the write that deleted `object`; undefined if its lease expired. */
export function removalOf(object: ApiObject): Write | undefined {
  return removals.get(object);
}

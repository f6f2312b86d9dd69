/** Stores objects in etcd, using compare-and-swap on the mod revision (apiserver `pkg/storage/etcd3/store.go`). */
import { err, ok, type Result } from "../../../shared/result";
import { internalError } from "../../api/requests/status";
import type { ApiObject, Status } from "../../api/types";
import type { EtcdCompare, EtcdOp, EtcdTxn } from "../../etcd/client";
import type { KeyValue } from "../../etcd/records";
import type { Kernel } from "../../../machine/kernel/kernel";
import type { Task } from "../../../machine/kernel/task";
import { noteUid } from "../identity";
import { apiObservers } from "../observer";
import { storageFailure } from "./errors";
import type { EtcdPort } from "./etcd-port";
import {
  decode,
  encode,
  encryptionKeyOf,
  isSameKey,
  noteRemoval,
  recordUnacknowledged,
  recordWrite,
  type StoredValue,
  type Write,
} from "./stored-value";
import { IDENTITY, type Transformer } from "./transformer";

/** The revision at which an object was last changed. */
export function revisionOf(object: ApiObject): number {
  return Number(object.metadata.resourceVersion);
}

/** An allocation key, with an optional client-readable object. */
export interface Claim {
  readonly key: string;
  readonly object?: ApiObject;
}

/** Keys acquired or released in the same transaction as a write: Service IPs and node ports. */
export interface Claims {
  readonly take: readonly Claim[];
  readonly release: readonly string[];
}

export const NO_CLAIMS: Claims = { take: [], release: [] };

/** The result of a compare-and-swap: success, a revision conflict, or an allocation conflict. */
export type Swap =
  | { readonly won: true; readonly object: ApiObject }
  | { readonly won: false; readonly current: ApiObject | undefined; readonly claimTaken: boolean };

export interface WriteExtras {
  readonly claims?: Claims;
  /** The etcd lease to attach the key to. */
  readonly lease?: number;
}

export class Storage {
  readonly etcd: EtcdPort;
  readonly #kernel: Kernel;
  readonly #transformer: Transformer;

  constructor(kernel: Kernel, etcd: EtcdPort, transformer: Transformer = IDENTITY) {
    this.#kernel = kernel;
    this.#transformer = transformer;
    this.etcd = etcd;
  }

  /** Reads a key linearizably; undefined if it does not exist. */
  *get(key: string): Task<Result<ApiObject | undefined, Status>> {
    const read = yield* this.etcd.range({ key });
    if (!read.ok) return err(storageFailure(read.error));
    recordUnacknowledged(this.#kernel, read.value.entries);
    return this.#decrypt(read.value.entries[0]);
  }

  /** Reads etcd's current revision linearizably. */
  *currentRevision(quiet?: boolean): Task<Result<number, Status>> {
    const options = quiet === undefined ? {} : { quiet };
    const read = yield* this.etcd.range({ key: "/registry/health", countOnly: true }, options);
    return read.ok ? ok(read.value.revision) : err(storageFailure(read.error));
  }

  /** Writes a key if it does not exist. */
  create(key: string, object: ApiObject, write: Write, extras: WriteExtras = {}): Task<Result<Swap, Status>> {
    return this.#put(key, 0, object, write, extras);
  }

  /** Writes a key if it is unchanged since `revision`. */
  replace(
    key: string,
    revision: number,
    object: ApiObject,
    write: Write,
    extras: WriteExtras = {},
  ): Task<Result<Swap, Status>> {
    return this.#put(key, revision, object, write, extras);
  }

  /** Removes a key that must still hold `existing`. The result's object is the removed one. */
  *remove(key: string, existing: ApiObject, write: Write, claims = NO_CLAIMS): Task<Result<Swap, Status>> {
    noteRemoval(existing, write);
    noteUid(this.#kernel, key, existing.metadata.uid);
    const revision = revisionOf(existing);
    const success: EtcdOp[] = [{ type: "delete", key }];
    for (const claim of claims.release) success.push({ type: "delete", key: claim });
    const done = yield* this.etcd.txn({
      compares: [{ key, modRevision: revision }],
      success,
      failure: [{ type: "get", key }],
    });
    if (!done.ok) return err(storageFailure(done.error));
    if (!done.value.succeeded) return this.#lost(done.value.found[0], revision);
    recordWrite(this.#kernel, write);
    apiObservers.get(this.#kernel)?.onStored(existing, write, true);
    const metadata = { ...existing.metadata, resourceVersion: String(done.value.revision) };
    return ok({ won: true, object: { ...existing, metadata } });
  }

  /** Whether the object's encryption key differs from the current write key. */
  isStale(key: string, object: ApiObject): boolean {
    return !isSameKey(encryptionKeyOf(object), this.#transformer.writeKey(key, object));
  }

  *#put(
    key: string,
    revision: number,
    object: ApiObject,
    write: Write,
    extras: WriteExtras,
  ): Task<Result<Swap, Status>> {
    const writeKey = this.#transformer.writeKey(key, object);
    // No KMS plugin is simulated.
    if (writeKey?.provider === "kms") return err(internalError("got unexpected nil transformer"));
    const stored = encode(object, write, writeKey);
    const txn = putTransaction(key, revision, stored, extras, this.#transformer);
    const done = yield* this.etcd.txn(txn);
    if (!done.ok) return err(storageFailure(done.error));
    if (!done.value.succeeded) return this.#lost(done.value.found[0], revision);
    const made = decode(stored, done.value.revision);
    recordWrite(this.#kernel, write);
    apiObservers.get(this.#kernel)?.onStored(made, write, false);
    return ok({ won: true, object: made });
  }

  #lost(entry: KeyValue | undefined, revision: number): Result<Swap, Status> {
    if (entry !== undefined) recordUnacknowledged(this.#kernel, [entry]);
    const claimTaken = (entry?.modRevision ?? 0) === revision;
    // A create conflict needs only the key's existence, so skip decryption.
    const current = revision === 0 ? ok(objectOf(entry)) : this.#decrypt(entry);
    return current.ok ? ok({ won: false, current: current.value, claimTaken }) : current;
  }

  #decrypt(entry: KeyValue | undefined): Result<ApiObject | undefined, Status> {
    const object = objectOf(entry);
    const error = entry && object && this.#transformer.readError(entry.key, object);
    return error === undefined ? ok(object) : err(internalError(error));
  }
}

function putTransaction(
  key: string,
  revision: number,
  value: StoredValue,
  extras: WriteExtras,
  transformer: Transformer,
): EtcdTxn {
  const { claims, lease } = extras;
  const put: EtcdOp = lease === undefined ? { type: "put", key, value } : { type: "put", key, value, lease };
  const compares: EtcdCompare[] = [{ key, modRevision: revision }];
  const success: EtcdOp[] = [put];
  if (claims !== undefined) {
    for (const { key: taken, object } of claims.take) {
      // Only the Service write is traced, not its allocations.
      const held =
        object === undefined
          ? key
          : encode(object, { ...value.write, quiet: true }, transformer.writeKey(taken, object));
      compares.push({ key: taken, modRevision: 0 });
      success.push({ type: "put", key: taken, value: held });
    }
    for (const claim of claims.release) success.push({ type: "delete", key: claim });
  }
  return { compares, success, failure: [{ type: "get", key }] };
}

function objectOf(entry: KeyValue | undefined): ApiObject | undefined {
  return entry === undefined ? undefined : decode(entry.value, entry.modRevision);
}

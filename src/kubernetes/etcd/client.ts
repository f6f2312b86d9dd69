import { PORTS } from "../../shared/kubernetes/ports";
import { ERR_COMPACTED, ERR_DEADLINE, ERR_LEADER_CHANGED, NO_END, prefixEnd } from "./client/wire";
import type { Result } from "../../shared/result";
import { err, ok } from "../../shared/result";
import {
  Channel,
  STREAM_END,
  type Exchange,
  type RpcResult,
  type TransportError,
} from "../../machine/kernel/connection";
import type { ConnectOptions, Process } from "../../machine/kernel/process";
import type { Task } from "../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import type {
  AlarmResponse,
  EtcdError,
  EtcdReply,
  EtcdRequest,
  KeyValue,
  LeaseResponse,
  MembersResponse,
  Op,
} from "./records";
import type {
  MemberInfo,
  RangeResponse,
  RevisionResponse,
  SnapshotResponse,
  StatusResponse,
  TxnResponse,
  WatchBatch,
  WatchEvent,
} from "./records";

/** Which keys to read. */
export interface EtcdRange {
  readonly key: string;
  /** All keys that begin with `key`. */
  readonly prefix?: boolean;
  /** With `prefix`, start after this key. */
  readonly after?: string;
  readonly limit?: number;
  /** As of this revision; the newest when absent. */
  readonly revision?: number;
  readonly countOnly?: boolean;
  /** Read from the member's local state, which may be stale. */
  readonly serializable?: boolean;
}

export interface EtcdRangeResult {
  /** The store's revision when it was read. */
  readonly revision: number;
  readonly entries: readonly KeyValue[];
  readonly more: boolean;
  /** The number of keys in the range, ignoring the limit. */
  readonly count: number;
}

/** Compares a key's mod revision. 0 means that the key does not exist. */
export interface EtcdCompare {
  readonly key: string;
  readonly modRevision: number;
}

export type EtcdOp =
  | { readonly type: "put"; readonly key: string; readonly value: unknown; readonly lease?: number }
  | { readonly type: "delete"; readonly key: string }
  | { readonly type: "get"; readonly key: string };

export interface EtcdTxn {
  readonly compares: readonly EtcdCompare[];
  readonly success: readonly EtcdOp[];
  readonly failure: readonly EtcdOp[];
}

export interface EtcdTxnResult {
  readonly succeeded: boolean;
  readonly revision: number;
  /** One entry per executed operation, holding the result of a `get`. */
  readonly found: readonly (KeyValue | undefined)[];
}

export type EtcdWatchItem =
  /** Changes in order. An empty list means that everything up to `revision` has been delivered. */
  | { readonly type: "events"; readonly events: readonly WatchEvent[]; readonly revision: number }
  /** History before this revision is compacted, so the client must relist. */
  | { readonly type: "compacted"; readonly revision: number }
  /** The stream failed, and can be resumed from the last revision. */
  | { readonly type: "broken"; readonly message: string; readonly isHandshake?: boolean };

export interface EtcdCallOptions {
  /** Marks heartbeats and polls. Inherited from the current event by default. */
  readonly quiet?: boolean;
  /** Gives up after this many microseconds; default 10 s. */
  readonly timeout?: Micros;
}

type Reply<T> = Task<Result<T, EtcdError>>;

const DEFAULT_TIMEOUT = 10 * SECOND;
/** The delay before retrying a read after a leader change. Models clientv3: retry_interceptor.go. */
const RETRY_PAUSE = 25 * MS;
const RETRIES = 4;

/**
 * A client for one etcd member that reconnects automatically. All calls are tasks; errors carry the gRPC code and
 * etcd's message.
 */
export class EtcdClient {
  readonly #channel: Channel;

  /** `ip` is the member's address. A kubeadm API server uses its local member. */
  constructor(process: Process, ip: string, options: ConnectOptions = {}) {
    // The API server configures gRPC keepalive with a 30 s interval and a 10 s timeout.
    this.#channel = new Channel(process, ip, PORTS.etcd.port, {
      keepalive: 40 * SECOND,
      dialTimeout: 20 * SECOND,
      ...options,
    });
  }

  /** Reads keys; linearizable unless `serializable` is set. */
  *range(range: EtcdRange, options: EtcdCallOptions = {}): Reply<EtcdRangeResult> {
    const { key, end } = boundsOf(range);
    const request: EtcdRequest = {
      method: "range",
      key,
      end,
      limit: range.limit ?? 0,
      revision: range.revision ?? 0,
      countOnly: range.countOnly ?? false,
      serializable: range.serializable ?? false,
    };
    for (let tries = 0; ; tries++) {
      const result = yield* this.#call<RangeResponse>(request, options);
      if (result.ok) {
        const { revision, kvs, more, count } = result.value;
        return ok({ revision, entries: kvs, more, count });
      }
      if (tries === RETRIES || result.error.message !== "etcdserver: leader changed") return result;
      yield RETRY_PAUSE;
    }
  }

  /** Runs a transaction. After Unavailable or DeadlineExceeded, its outcome is unknown. */
  *txn(txn: EtcdTxn, options: EtcdCallOptions = {}): Reply<EtcdTxnResult> {
    const compare = txn.compares.map(
      (c) => ({ key: c.key, target: "mod", result: "=", with: c.modRevision }) as const,
    );
    const request: EtcdRequest = {
      method: "txn",
      compare,
      success: txn.success.map(toOp),
      failure: txn.failure.map(toOp),
    };
    const result = yield* this.#call<TxnResponse>(request, options);
    if (!result.ok) return result;
    const { succeeded, revision, responses } = result.value;
    return ok({
      succeeded,
      revision,
      found: responses.map((r) => (r.op === "range" ? r.kvs[0] : undefined)),
    });
  }

  /** Puts a key unconditionally. Returns the revision. */
  *put(key: string, value: unknown, lease = 0, options: EtcdCallOptions = {}): Reply<number> {
    const success: readonly Op[] = [{ op: "put", key, value, lease }];
    const result = yield* this.#call<TxnResponse>(
      { method: "txn", compare: [], success, failure: [] },
      options,
    );
    return result.ok ? ok(result.value.revision) : result;
  }

  /** Deletes a key if it exists. Returns the revision. */
  *delete(key: string, options: EtcdCallOptions = {}): Reply<number> {
    const success: readonly Op[] = [{ op: "delete", key, end: "" }];
    const result = yield* this.#call<TxnResponse>(
      { method: "txn", compare: [], success, failure: [] },
      options,
    );
    return result.ok ? ok(result.value.revision) : result;
  }

  /** Watches all keys, starting at a revision. Delivers every change, in revision order. */
  watchAll(fromRevision: number): EtcdWatch {
    return this.watch("", fromRevision);
  }

  /** Watches a key prefix, starting at a revision (0: from now on). Delivers every change, in revision order. */
  watch(prefix: string, fromRevision: number): EtcdWatch {
    const request: EtcdRequest = {
      method: "watch",
      key: prefix,
      end: prefixEnd(prefix),
      startRevision: fromRevision,
      requireLeader: true,
    };
    return new EtcdWatch(this.#channel.start(request, { timeout: DEFAULT_TIMEOUT }));
  }

  /** Grants a lease and returns its ID. Attached keys are deleted when it expires. */
  *grant(ttlSeconds: number, options: EtcdCallOptions = {}): Reply<number> {
    const result = yield* this.#call<LeaseResponse>({ method: "leaseGrant", ttlSeconds }, options);
    return result.ok ? ok(result.value.lease) : result;
  }

  *revoke(lease: number, options: EtcdCallOptions = {}): Reply<LeaseResponse> {
    return yield* this.#call<LeaseResponse>({ method: "leaseRevoke", lease }, options);
  }

  /** Renews a lease. */
  *keepAlive(lease: number, options: EtcdCallOptions = {}): Reply<LeaseResponse> {
    return yield* this.#call<LeaseResponse>({ method: "leaseKeepAlive", lease }, options);
  }

  *compact(revision: number, options: EtcdCallOptions = {}): Reply<void> {
    const result = yield* this.#call<RevisionResponse>({ method: "compact", revision }, options);
    return result.ok ? ok(undefined) : result;
  }

  *status(options: EtcdCallOptions = {}): Reply<StatusResponse> {
    return yield* this.#call<StatusResponse>({ method: "status" }, options);
  }

  *alarm(action: "list" | "disarm", options: EtcdCallOptions = {}): Reply<AlarmResponse> {
    return yield* this.#call<AlarmResponse>({ method: "alarm", action }, options);
  }

  /** Reclaims the space freed by compactions, on this member only. */
  *defragment(options: EtcdCallOptions = {}): Reply<RevisionResponse> {
    return yield* this.#call<RevisionResponse>({ method: "defragment" }, options);
  }

  /** Returns a snapshot of the member's state. */
  *snapshot(options: EtcdCallOptions = {}): Reply<SnapshotResponse> {
    return yield* this.#call<SnapshotResponse>({ method: "snapshot" }, options);
  }

  *memberList(options: EtcdCallOptions = {}, serializable = false): Reply<MembersResponse> {
    for (let tries = 0; ; tries++) {
      const result = yield* this.#call<MembersResponse>({ method: "memberList", serializable }, options);
      if (result.ok || tries === RETRIES || result.error.message !== ERR_LEADER_CHANGED.message)
        return result;
      yield RETRY_PAUSE;
    }
  }

  /** The server assigns the id, and the member later publishes its name; only `ip` and `learner` are used. */
  *memberAdd(member: MemberInfo, options: EtcdCallOptions = {}): Reply<MembersResponse> {
    return yield* this.#call<MembersResponse>({ method: "memberAdd", member }, options);
  }

  *memberRemove(id: number, options: EtcdCallOptions = {}): Reply<MembersResponse> {
    return yield* this.#call<MembersResponse>({ method: "memberRemove", id }, options);
  }

  /** Promotes a caught-up learner to a voter. */
  *memberPromote(id: number, options: EtcdCallOptions = {}): Reply<MembersResponse> {
    return yield* this.#call<MembersResponse>({ method: "memberPromote", id }, options);
  }

  /** Transfers leadership to a member. Must be sent to the leader. */
  *moveLeader(id: number, options: EtcdCallOptions = {}): Reply<RevisionResponse> {
    return yield* this.#call<RevisionResponse>({ method: "moveLeader", id }, options);
  }

  *#call<T>(request: EtcdRequest, { timeout = DEFAULT_TIMEOUT, quiet }: EtcdCallOptions): Reply<T> {
    const exchange = this.#channel.start(request, { timeout, quiet });
    return replyOf<T>(yield exchange.response, exchange);
  }
}

function replyOf<T>(result: RpcResult, { connection }: Exchange): Result<T, EtcdError> {
  if (!result.ok) return err(transportFailure(result.error, connection.tlsError));
  // The reply's type always matches the method.
  return result.value as Result<T, EtcdError>;
}

/** An open watch. `next` waits for an item; any type other than `events` ends the watch. */
export class EtcdWatch {
  readonly #exchange: Exchange;
  #begun = false;

  constructor(exchange: Exchange) {
    this.#exchange = exchange;
  }

  *next(): Task<EtcdWatchItem> {
    if (!this.#begun) {
      const result = yield* this.#exchange.response;
      if (!result.ok) {
        const { tlsError } = this.#exchange.connection;
        const { message } = transportFailure(result.error, tlsError);
        return { type: "broken", message, ...(tlsError !== undefined && { isHandshake: true }) };
      }
      const reply = result.value as EtcdReply;
      if (!reply.ok) return ended(reply.error, 0);
      this.#begun = true;
    }
    const { inbox } = this.#exchange;
    while (inbox.size === 0) yield inbox.nonEmpty();
    const item = inbox.take();
    if (item === STREAM_END) {
      const error = this.#exchange.endError;
      return { type: "broken", message: error === undefined ? "EOF" : transportFailure(error).message };
    }
    const batch = item as WatchBatch;
    if (batch.error !== undefined) return ended(batch.error, batch.revision);
    return { type: "events", events: batch.events, revision: batch.revision };
  }

  cancel(): void {
    this.#exchange.cancel();
  }
}

function ended(error: EtcdError, revision: number): EtcdWatchItem {
  if (error.message !== ERR_COMPACTED.message) return { type: "broken", message: error.message };
  return { type: "compacted", revision: error.compactRevision ?? revision };
}

function boundsOf(range: EtcdRange): { key: string; end: string } {
  if (range.prefix !== true) return { key: range.key, end: "" };
  const key = range.after === undefined ? range.key : `${range.after}${NO_END}`;
  return { key, end: prefixEnd(range.key) };
}

function toOp(op: EtcdOp): Op {
  switch (op.type) {
    case "put":
      return { op: "put", key: op.key, value: op.value, lease: op.lease ?? 0 };
    case "delete":
      return { op: "delete", key: op.key, end: "" };
    case "get":
      return { op: "range", key: op.key, end: "", limit: 0, revision: 0, countOnly: false };
  }
}

/** Converts a transport error to its gRPC form. */
function transportFailure(error: TransportError, tlsError?: string): EtcdError {
  if (tlsError !== undefined) {
    const message = `connection error: desc = "transport: authentication handshake failed: ${tlsError}"`;
    return { code: "Unavailable", message };
  }
  switch (error) {
    case "timeout":
      return ERR_DEADLINE;
    case "refused":
      return {
        code: "Unavailable",
        message: 'connection error: desc = "transport: Error while dialing: connect: connection refused"',
      };
    case "closed":
      return { code: "Unavailable", message: "the client connection is closing" };
    default:
      return { code: "Unavailable", message: "error reading from server: connection reset by peer" };
  }
}

/**
 * Messages between an etcd member and its clients, as plain records. Models the used subset of etcd's
 * api/etcdserverpb/rpc.proto and api/mvccpb/kv.proto. Values are opaque references.
 */

import { NO_END, prefixEnd } from "./client/wire";
import type { StateImage } from "./state-machine";

/** One version of a key. Immutable. */
export interface KeyValue {
  readonly key: string;
  readonly value: unknown;
  /** Revision at which the key was last created. */
  readonly createRevision: number;
  /** Revision of this version. */
  readonly modRevision: number;
  /** 1 at creation, grows by 1 with each change; 0 marks a tombstone. */
  readonly version: number;
  /** The lease it is attached to; 0 for none. */
  readonly lease: number;
}

/** A half-open range of keys: from `key` up to, not including, `end`. `end` "" means `key` alone. */
export interface KeyRange {
  readonly key: string;
  readonly end: string;
}

/** The range of all keys that begin with `prefix`. */
export function prefixRange(prefix: string): KeyRange {
  return { key: prefix, end: prefixEnd(prefix) };
}

export function inRange(key: string, range: KeyRange): boolean {
  if (range.end === "") return key === range.key;
  return key >= range.key && (range.end === NO_END || key < range.end);
}

export interface PutOp {
  readonly op: "put";
  readonly key: string;
  readonly value: unknown;
  /** 0: none. */
  readonly lease: number;
}

export interface DeleteOp extends KeyRange {
  readonly op: "delete";
}

export interface RangeOp extends KeyRange {
  readonly op: "range";
  /** The maximum number of keys; 0 for no limit. */
  readonly limit: number;
  /** The revision to read at; 0 for the latest. */
  readonly revision: number;
  readonly countOnly: boolean;
}

export type Op = PutOp | DeleteOp | RangeOp;

/** A condition on one key. For a missing key, mod, create, version and lease are all 0. */
export interface Compare {
  readonly key: string;
  readonly target: "mod" | "create" | "version" | "lease" | "value";
  readonly result: "=" | "!=" | ">" | "<";
  /** A number; for `value` the reference to compare with (only = and !=). */
  readonly with: unknown;
}

export interface RangeResult {
  readonly op: "range";
  readonly kvs: readonly KeyValue[];
  /** The number of keys in the range, ignoring the limit. */
  readonly count: number;
  readonly more: boolean;
}

export interface PutResult {
  readonly op: "put";
  readonly prev: KeyValue | undefined;
}

export interface DeleteResult {
  readonly op: "delete";
  readonly deleted: readonly KeyValue[];
}

export type OpResult = RangeResult | PutResult | DeleteResult;

export interface TxnBody {
  readonly compare: readonly Compare[];
  readonly success: readonly Op[];
  readonly failure: readonly Op[];
}

export interface WatchEvent {
  readonly type: "put" | "delete";
  /** After the change; a tombstone (version 0) for a delete. */
  readonly kv: KeyValue;
  /** The previous version; undefined if the key is new or that version is compacted. */
  readonly prevKv: KeyValue | undefined;
}

/** A cluster membership entry. */
export interface MemberInfo {
  readonly id: number;
  /** Empty while the member is unstarted: it publishes its name once it has joined. */
  readonly name: string;
  readonly ip: string;
  readonly learner: boolean;
}

// ---- requests ----

export interface RangeRequest extends KeyRange {
  readonly method: "range";
  readonly limit: number;
  readonly revision: number;
  readonly countOnly: boolean;
  /** Read from this member's local state, which may be stale. */
  readonly serializable: boolean;
}

export interface TxnRequest extends TxnBody {
  readonly method: "txn";
}

export interface WatchRequest extends KeyRange {
  readonly method: "watch";
  /** The first revision to send; 0 for future changes only. */
  readonly startRevision: number;
  /** End the watch when this member has lost its leader for three election timeouts. */
  readonly requireLeader: boolean;
}

export interface LeaseGrantRequest {
  readonly method: "leaseGrant";
  readonly ttlSeconds: number;
}

export interface LeaseRevokeRequest {
  readonly method: "leaseRevoke";
  readonly lease: number;
}

export interface LeaseKeepAliveRequest {
  readonly method: "leaseKeepAlive";
  readonly lease: number;
}

export interface CompactRequest {
  readonly method: "compact";
  readonly revision: number;
}

/** Only the NOSPACE alarm is simulated. */
export type AlarmRequest = { readonly method: "alarm" } & (
  | { readonly action: "list" | "disarm" }
  | { readonly action: "raise"; readonly member: number }
);

export interface MemberAddRequest {
  readonly method: "memberAdd";
  readonly member: MemberInfo;
}

export interface MemberChangeRequest {
  readonly method: "memberRemove" | "memberPromote" | "moveLeader";
  readonly id: number;
}

export interface PlainRequest {
  readonly method: "status" | "memberList" | "snapshot" | "defragment";
  /** For `memberList`: respond from local state, without a quorum. */
  readonly serializable?: boolean;
}

export type EtcdRequest =
  | RangeRequest
  | TxnRequest
  | WatchRequest
  | LeaseGrantRequest
  | LeaseRevokeRequest
  | LeaseKeepAliveRequest
  | CompactRequest
  | AlarmRequest
  | MemberAddRequest
  | MemberChangeRequest
  | PlainRequest;

// ---- responses: all carry the member's revision, as etcd's header does ----

export interface RangeResponse {
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  readonly count: number;
  readonly more: boolean;
}

export interface TxnResponse {
  readonly revision: number;
  readonly succeeded: boolean;
  readonly responses: readonly OpResult[];
}

/** A watch response. An empty batch is a progress notification up to `revision`. */
export interface WatchBatch {
  readonly revision: number;
  readonly events: readonly WatchEvent[];
  /** Set in the last item of a watch that the member ended. */
  readonly error?: EtcdError;
}

export interface LeaseResponse {
  readonly revision: number;
  readonly lease: number;
  readonly ttlSeconds: number;
}

export interface RevisionResponse {
  readonly revision: number;
}

export interface MembersResponse {
  readonly revision: number;
  readonly members: readonly MemberInfo[];
}

/** A member's full state. Real etcd streams its database file. */
export interface SnapshotResponse {
  readonly revision: number;
  readonly image: StateImage;
}

export interface AlarmResponse {
  readonly revision: number;
  /** The members with an active alarm before the request. */
  readonly alarms: readonly number[];
}

export interface StatusResponse extends AlarmResponse {
  readonly dbSize: number;
  readonly dbSizeInUse: number;
  readonly dbSizeQuota: number;
  readonly member: number;
  /** 0 when there is none. */
  readonly leader: number;
  readonly term: number;
  readonly raftIndex: number;
  readonly appliedIndex: number;
  readonly isLearner: boolean;
  /** The current number of keys. */
  readonly keys: number;
}

/** The gRPC status that etcd gives an error. */
export type EtcdErrorCode =
  | "Unavailable"
  | "DeadlineExceeded"
  | "OutOfRange"
  | "NotFound"
  | "InvalidArgument"
  | "FailedPrecondition"
  | "ResourceExhausted";

export interface EtcdError {
  readonly code: EtcdErrorCode;
  /** Matches etcd's error message. */
  readonly message: string;
  /** With `ERR_COMPACTED` on a watch: the revision up to which history is gone. */
  readonly compactRevision?: number;
}

export type EtcdReply =
  | { readonly ok: true; readonly value: unknown }
  | { readonly ok: false; readonly error: EtcdError };

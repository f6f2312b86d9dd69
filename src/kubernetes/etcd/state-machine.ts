import { assertNever } from "../../shared/assert";
import type { Result } from "../../shared/result";
import { err, ok } from "../../shared/result";
import type { Micros } from "../../machine/kernel/time";
import type { ConfChange } from "../raft/types";
import { needsSpace } from "./backend";
import {
  ERR_DUPLICATE_KEY,
  ERR_EMPTY_KEY,
  ERR_LEASE_NOT_FOUND,
  ERR_NO_SPACE,
  ERR_TOO_MANY_OPS,
} from "./errors";
import { Lessor, type LessorImage } from "./lessor";
import type { CompactRequest, EtcdError, EtcdReply, LeaseGrantRequest, LeaseRevokeRequest } from "./records";
import type { AlarmRequest, MemberInfo, Op, TxnBody, TxnRequest, WatchEvent } from "./records";
import { inRange } from "./records";
import { Store, type StoreImage } from "./store";

/** Requests that are replicated through Raft. */
export type ReplicatedBody =
  | TxnRequest
  | LeaseGrantRequest
  | LeaseRevokeRequest
  | CompactRequest
  | AlarmRequest
  | { readonly method: "publish"; readonly id: number; readonly name: string };

/** A log entry's payload: the request and its proposer. */
export interface ReplicatedRequest {
  /** The proposing process and its sequence number. `seq` is 0 if no response is expected. */
  readonly pid: number;
  readonly seq: number;
  readonly body: ReplicatedBody;
}

/** The context of a membership change in the log. */
export interface MemberChange {
  readonly pid: number;
  readonly seq: number;
  readonly member: MemberInfo;
  readonly isPromotion?: boolean;
  /** The proposer's `--max-learners`, so that all members reach the same decision. */
  readonly maxLearners?: number | undefined;
}

/** Everything that is replicated, for a snapshot. */
export interface StateImage {
  readonly store: StoreImage;
  readonly lessor: LessorImage;
  readonly members: readonly MemberInfo[];
  readonly alarms?: readonly number[];
  readonly maxRemovedId?: number;
}

export interface Applied {
  readonly reply: EtcdReply;
  readonly events: readonly WatchEvent[];
}

const NO_EVENTS: readonly WatchEvent[] = [];
/** Models etcd: embed/config.go (DefaultMaxTxnOps). */
const MAX_TXN_OPS = 128;

/**
 * The replicated state: keys, leases, members. The same entries in the same order give the same state on every
 * member. Models etcd: server/etcdserver/apply.
 */
export class StateMachine {
  readonly store: Store;
  readonly lessor = new Lessor();
  members = new Map<number, MemberInfo>();
  #maxRemovedId = 0;
  /** Members with a NOSPACE alarm. Any alarm blocks new data on all members. */
  alarms: readonly number[] = [];

  constructor() {
    this.store = new Store((key, before, after) => this.lessor.moved(key, before, after));
  }

  apply(body: ReplicatedBody, now: Micros): Applied {
    const { alarms } = this;
    if (alarms.length > 0 && needsSpace(body)) return failed(ERR_NO_SPACE);
    switch (body.method) {
      case "alarm":
        if (body.action === "raise" && !alarms.includes(body.member)) this.alarms = [...alarms, body.member];
        if (body.action === "disarm" && alarms.length > 0) this.alarms = [];
        return this.#ok({ alarms });
      case "publish": {
        const member = this.members.get(body.id);
        if (member) this.members.set(body.id, { ...member, name: body.name });
        return this.#ok({});
      }
      case "txn":
        return this.#txn(body);
      case "leaseGrant": {
        const lease = this.lessor.grant(body.ttlSeconds, now);
        return this.#ok({ lease: lease.id, ttlSeconds: lease.ttlSeconds });
      }
      case "leaseRevoke": {
        const keys = this.lessor.revoke(body.lease);
        if (keys === undefined) return failed(ERR_LEASE_NOT_FOUND);
        return this.#ok({ lease: body.lease, ttlSeconds: 0 }, this.store.deleteKeys(keys));
      }
      case "compact": {
        const result = this.store.compact(body.revision);
        return result.ok ? this.#ok({}) : failed(result.error);
      }
      default:
        return assertNever(body);
    }
  }

  /** Applies a membership change. */
  applyMember(change: ConfChange): EtcdReply {
    const { member } = change.context as MemberChange;
    // A learner may publish its name while its promotion is in the log.
    const name = member.name || (this.members.get(change.id)?.name ?? "");
    if (change.type === "remove") this.members.delete(change.id);
    else this.members.set(change.id, { ...member, name, learner: change.type === "add-learner" });
    if (change.type === "remove") this.#maxRemovedId = Math.max(this.#maxRemovedId, change.id);
    return { ok: true, value: { revision: this.store.revision, members: this.memberList() } };
  }

  /** Ids are never reused: a new member would find its own removal in the log, and exit. */
  get nextMemberId(): number {
    return Math.max(this.#maxRemovedId, ...this.members.keys()) + 1;
  }

  wasRemoved(id: number): boolean {
    return id <= this.#maxRemovedId && !this.members.has(id);
  }

  /** The members in order of their ids. */
  memberList(): MemberInfo[] {
    return [...this.members.values()].sort((a, b) => a.id - b.id);
  }

  image(): StateImage {
    return {
      store: this.store.image(),
      lessor: this.lessor.image(),
      members: this.memberList(),
      alarms: this.alarms,
      ...(this.#maxRemovedId > 0 && { maxRemovedId: this.#maxRemovedId }),
    };
  }

  restore(image: StateImage): void {
    this.store.restore(image.store);
    this.lessor.restore(image.lessor);
    this.alarms = image.alarms ?? [];
    this.#maxRemovedId = image.maxRemovedId ?? 0;
    this.members = new Map(image.members.map((m) => [m.id, m]));
  }

  #txn(body: TxnRequest): Applied {
    // Check at apply time, because the lease may have been revoked since the proposal.
    if (this.#unknownLease(body)) return failed(ERR_LEASE_NOT_FOUND);
    const result = this.store.txn(body);
    if (!result.ok) return failed(result.error);
    const { succeeded, responses, events } = result.value;
    return { reply: { ok: true, value: { revision: this.store.revision, succeeded, responses } }, events };
  }

  #unknownLease({ compare, success, failure }: TxnBody): boolean {
    if (!success.some(this.#lacksLease) && !failure.some(this.#lacksLease)) return false;
    return (this.store.holds(compare) ? success : failure).some(this.#lacksLease);
  }

  readonly #lacksLease = (op: Op): boolean =>
    op.op === "put" && op.lease !== 0 && this.lessor.get(op.lease) === undefined;

  #ok(value: object, events: readonly WatchEvent[] = NO_EVENTS): Applied {
    return { reply: { ok: true, value: { revision: this.store.revision, ...value } }, events };
  }
}

function failed(error: EtcdError): Applied {
  return { reply: { ok: false, error }, events: NO_EVENTS };
}

/** Refuses malformed transactions before they are proposed. Models etcd: v3rpc/key.go (checkTxnRequest). */
export function validateTxn(body: TxnBody): Result<void, EtcdError> {
  for (const c of body.compare) if (c.key === "") return err(ERR_EMPTY_KEY);
  for (const ops of [body.success, body.failure]) {
    if (ops.length > MAX_TXN_OPS) return err(ERR_TOO_MANY_OPS);
    for (let i = 0; i < ops.length; i++) {
      const op = ops[i] as Op;
      if (op.op === "put" && op.key === "") return err(ERR_EMPTY_KEY);
      for (let j = 0; j < i; j++) if (writeTwice(ops[j] as Op, op)) return err(ERR_DUPLICATE_KEY);
    }
  }
  return ok(undefined);
}

/** A key may be written once in a transaction. Deletions may overlap each other. */
function writeTwice(a: Op, b: Op): boolean {
  if (a.op === "put" && b.op === "put") return a.key === b.key;
  if (a.op === "put" && b.op === "delete") return inRange(a.key, b);
  return a.op === "delete" && b.op === "put" && inRange(b.key, a);
}

/** Builds a founding member's entry for the bootstrap log. */
export function founder(member: MemberInfo): { id: number; context: MemberChange } {
  return { id: member.id, context: { pid: 0, seq: 0, member } };
}

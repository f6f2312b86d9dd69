import type { Micros } from "../../machine/kernel/time";
import { MS, SECOND } from "../../machine/kernel/time";
import type { MemberInfo } from "./records";

export interface EtcdOptions {
  /** This member's id; positive, never used again for another member. Only read on an empty disk. */
  readonly id: number;
  /** The cluster ID if known; default 0. Only read when a founding member starts with an empty disk. */
  readonly cluster?: number;
  readonly name: string;
  /** The initial members. For a joining member, the existing members plus itself. */
  readonly members: readonly MemberInfo[];
  /** `new`: an initial member. `existing`: joins a running cluster that has added it. Only read on an empty disk. */
  readonly initialState: "new" | "existing";
  /** `--force-new-cluster`: at each start, keeps the data and removes all other members. */
  readonly forceNewCluster?: boolean;
  /** `--strict-reconfig-check`: refuses membership changes that endanger the quorum. Default true. */
  readonly strictReconfigCheck?: boolean;
  /** `--max-learners`. Default 1. */
  readonly maxLearners?: number;
  /** `--cert-file`: presented to clients in the handshake. */
  readonly certificate?: unknown;
  /** The data directory; default `/var/lib/etcd`. */
  readonly dataDir?: string;
  /** The number of applied entries between snapshots. Default 10 000. */
  readonly snapshotCount?: number;
  /** Requires client certificates signed by etcd's CA (`client/identity`). Default false. */
  readonly clientCertAuth?: boolean;
  /** `--quota-backend-bytes`. Unset or 0 means 2 GiB; a negative value disables the quota. */
  readonly quotaBytes?: number;
  /** Entries that stay in the log behind a snapshot, for slow followers. Default 5000. */
  readonly catchUpEntries?: number;
}

export const DATA_DIR = "/var/lib/etcd";
/** Heartbeat interval and unit of the election timeout. Models etcd: server/embed/config.go. */
export const TICK: Micros = 100 * MS;
export const ELECTION_TICKS = 10;
export const ELECTION_TIMEOUT: Micros = ELECTION_TICKS * TICK;
/** 5 s and two election timeouts. Models etcd: server/config/config.go (ReqTimeout). */
export const REQUEST_TIMEOUT: Micros = 5 * SECOND + 2 * ELECTION_TIMEOUT;
/** Models etcd: server/etcdserver/server.go (DefaultSnapshotCount, DefaultSnapshotCatchUpEntries). */
export const SNAPSHOT_COUNT = 10_000;
export const CATCH_UP_ENTRIES = 5_000;
/** The maximum number of pending proposals. Models etcd: v3_server.go (maxGapBetweenApplyAndCommitIndex). */
export const MAX_PENDING = 5_000;
/** Ticks without a leader before require-leader watches are canceled. Models etcd: v3rpc/interceptor.go. */
export const NO_LEADER_TICKS = 3 * ELECTION_TICKS;

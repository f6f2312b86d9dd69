/** Restores a snapshot into the data directory of a new cluster's member, like etcdutl. */
import type { Disk } from "../../machine/kernel/disk";
import type { Task } from "../../machine/kernel/task";
import type { Snapshot } from "../raft/types";
import type { KeyValue, MemberInfo } from "./records";
import type { StateImage } from "./state-machine";
import type { StoreImage } from "./store";
import { dataFiles, Wal, type WalIdentity } from "./wal";

export interface RestorePlan {
  /** An absolute path. */
  readonly dataDir: string;
  /** The member and cluster IDs for the restored directory. */
  readonly owner: WalIdentity;
  /** All members of the new cluster. */
  readonly members: readonly MemberInfo[];
  /** Added to the revision, with all earlier revisions marked as compacted. 0 disables this. */
  readonly bump: number;
}

/**
 * Durably writes the WAL and snapshot. Resets membership and Raft state; preserves keys, leases and revisions. Models
 * etcd: etcdutl/snapshot/v3_snapshot.go (saveDB, saveWALAndSnap).
 */
export function* restoreDataDir(disk: Disk, image: StateImage, plan: RestorePlan): Task {
  disk.write(dataFiles(plan.dataDir).snapshot, begin(disk, image, plan));
  yield* disk.fsync();
}

/** Synchronous variant of `restoreDataDir`, for a machine that has not booted yet. */
export function provisionDataDir(disk: Disk, image: StateImage, plan: RestorePlan): void {
  const { snapshot, wal } = dataFiles(plan.dataDir);
  disk.provision(snapshot, begin(disk, image, plan));
  const log = disk.openLog(wal);
  log.durable = log.base + log.records.length;
}

/** Writes the log. @returns the snapshot that goes with it */
function begin(disk: Disk, image: StateImage, { dataDir, owner, members, bump }: RestorePlan): Snapshot {
  const data: StateImage = {
    store: bump === 0 ? image.store : bumped(image.store, bump),
    lessor: image.lessor,
    members,
  };
  const voters = members.map((m) => m.id);
  // The log starts after the snapshot. Otherwise a new member would replay it from index 1, and miss the restored keys.
  new Wal(disk, dataDir, owner).bootstrap([], members.length);
  return { index: members.length, term: 1, membership: { voters, learners: [] }, data };
}

/** Forces watchers at older revisions to relist. Models etcd: v3_snapshot.go (modifyLatestRevision). */
function bumped(store: StoreImage, bump: number): StoreImage {
  const revision = store.revision + bump;
  const newest = new Map<string, KeyValue>();
  for (const kv of store.versions) newest.set(kv.key, kv);
  const versions = [...newest.values()].filter((kv) => kv.version > 0);
  return { revision, compactRevision: revision, versions, history: [] };
}

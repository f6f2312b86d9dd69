/** Makes the data folder of a member of a new cluster from a snapshot of another, as etcdutl does. */
import type { Disk } from "../kernel/disk";
import type { Task } from "../kernel/task";
import type { Snapshot } from "../raft/types";
import type { KeyValue, MemberInfo } from "./records";
import type { StateImage } from "./state-machine";
import type { StoreImage } from "./store";
import { dataFiles, Wal, type WalIdentity } from "./wal";

export interface RestorePlan {
  /** An absolute path. */
  readonly dataDir: string;
  /** Whose folder it will be. */
  readonly owner: WalIdentity;
  /** All members of the new cluster. */
  readonly members: readonly MemberInfo[];
  /** So much is added to the revision, and what lies before it compacted; 0: nothing is. */
  readonly bump: number;
}

/**
 * Writes log and snapshot; they are durable when it is done. Members, and all that the protocol knew, are new; keys,
 * leases and revisions are as they were. Models etcd: etcdutl/snapshot/v3_snapshot.go (saveDB, saveWALAndSnap).
 */
export function* restoreDataDir(disk: Disk, image: StateImage, plan: RestorePlan): Task {
  disk.write(dataFiles(plan.dataDir).snapshot, begin(disk, image, plan));
  yield* disk.fsync();
}

/** The same on the disk of a machine that was never switched on: durable at once. */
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

/** Models etcd: v3_snapshot.go (modifyLatestRevision): whoever watches from an older revision has to read anew. */
function bumped(store: StoreImage, bump: number): StoreImage {
  const revision = store.revision + bump;
  const newest = new Map<string, KeyValue>();
  for (const kv of store.versions) newest.set(kv.key, kv);
  const versions = [...newest.values()].filter((kv) => kv.version > 0);
  return { revision, compactRevision: revision, versions, history: [] };
}

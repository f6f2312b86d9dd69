/** `--force-new-cluster`. Models etcd: server/etcdserver/bootstrap.go, server/storage/util.go. */
import type { Restored } from "../raft/config";
import { changeMembership, NO_MEMBERS } from "../raft/membership";
import type { ConfChange, Entry } from "../raft/types";
import type { MemberInfo } from "./records";
import { founder } from "./state-machine";
import type { Wal } from "./wal";

/** Discards uncommitted entries, and commits configuration changes that remove all other members. */
export function forceNewCluster(wal: Wal, name: string, ip: string): Restored {
  const self: MemberInfo = { id: wal.owner.member, name, ip, learner: false };
  const { hardState, snapshot, entries } = wal.recover();
  const base = snapshot?.index ?? 0;
  const known = Math.max(hardState?.commit ?? 0, wal.appliedIndex);
  const commit = Math.max(base, Math.min(known, entries.at(-1)?.index ?? 0));
  let membership = snapshot?.membership ?? NO_MEMBERS;
  for (const { kind, index, data } of entries) {
    if (kind !== "conf" || index <= base || index > commit) continue;
    // The data of a `conf` entry is a ConfChange.
    membership = changeMembership(membership, data as ConfChange);
  }
  const others = [...membership.voters, ...membership.learners].filter((id) => id !== self.id);
  const changes: ConfChange[] = [
    { type: "add-voter", ...founder(self) },
    ...others.map((id): ConfChange => ({
      type: "remove",
      ...founder({ id, name: "", ip: "", learner: false }),
    })),
  ];
  const term = hardState?.term ?? 1;
  const added = changes.map((data, i): Entry => ({
    term,
    index: commit + 1 + i,
    kind: "conf",
    data,
    cause: 0,
    quiet: true,
  }));
  wal.expel({ term, vote: hardState?.vote ?? 0, commit: commit + added.length }, added);
  return wal.recover();
}

/** Raises a member's NOSPACE alarm. */
import type { EtcdMember } from "./member";

export function raiseAlarm(member: EtcdMember): void {
  // Without a leader, these proposals would accumulate. The next write retries.
  if (member.raft.lead !== 0 && !member.state.alarms.includes(member.id))
    member.propose({ method: "alarm", action: "raise", member: member.id });
}

/** Reports to observers whether the member is full, except while it replays its old log. */
export function noteSpace(member: EtcdMember, index = member.raft.log.applied): void {
  const { file, isFull } = member.backend;
  if (index < file.reportedIndex) return;
  file.reportedIndex = index;
  member.process.kernel.faults.note(
    "etcd-full",
    member.process.host.name,
    // A removed member's alarm still blocks all writes.
    isFull || member.state.alarms.some((id) => id === member.id || !member.state.members.has(id)),
  );
}

import { assert } from "../../shared/assert";
import type { Raft } from "./raft";
import type { Message, Snapshot } from "./types";

/**
 * Appends entries, or hints at where the logs may still match (§5.3). Models etcd-io/raft: raft.go
 * (handleAppendEntries, handleHeartbeat, handleSnapshot).
 */
export function handleAppend(r: Raft, m: Message): void {
  const { log } = r;
  const response = r.message("MsgAppResp", m.from);
  response.quiet = m.quiet;
  if (m.index < log.committed) {
    // Stale or duplicate. Committed entries match every leader's log.
    response.index = log.committed;
    sendWhenDurable(r, response);
    return;
  }
  const last = log.maybeAppend(m.index, m.logTerm, m.entries);
  if (last !== undefined) {
    log.commitTo(Math.min(m.commit, last));
    response.index = last;
    sendWhenDurable(r, response);
    return;
  }
  // Skip whole terms: entries with a higher term than the leader's at that index cannot match.
  response.reject = true;
  response.index = m.index;
  response.hint = log.findConflictByTerm(Math.min(m.index, log.lastIndex), m.logTerm);
  response.logTerm = Math.max(log.term(response.hint), 0);
  r.send(response);
}

export function handleHeartbeat(r: Raft, m: Message): void {
  r.log.commitTo(m.commit);
  const response = r.message("MsgHeartbeatResp", m.from);
  response.context = m.context;
  response.quiet = m.quiet;
  r.send(response);
}

export function handleSnapshot(r: Raft, m: Message): void {
  const { snapshot } = m;
  assert(snapshot !== null, "MsgSnap without a snapshot");
  const response = r.message("MsgAppResp", m.from);
  response.index = restore(r, snapshot) ? r.log.lastIndex : r.log.committed;
  sendWhenDurable(r, response);
}

/** Returns false if the log already covers the snapshot. */
function restore(r: Raft, snapshot: Snapshot): boolean {
  if (snapshot.index <= r.log.committed) return false;
  if (r.log.matches(snapshot.index, snapshot.term)) {
    r.log.commitTo(snapshot.index);
    return false;
  }
  r.restoreSnapshot(snapshot);
  return true;
}

/** Acknowledgments count toward the quorum, so they must wait until the entries are durable. */
function sendWhenDurable(r: Raft, response: Message): void {
  if (r.isDurable(response.index) && r.incomingSnapshot === undefined) r.send(response);
  else r.sendAfterSync(response);
}

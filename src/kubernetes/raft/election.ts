import { handleAppend, handleHeartbeat, handleSnapshot } from "./append";
import { voteResult } from "./quorum";
import type { Raft } from "./raft";
import type { Message, NodeId } from "./types";
import { NONE } from "./types";

export type CampaignKind = "pre-vote" | "vote" | "transfer";

/** Requests votes from the other voters. Models etcd-io/raft: raft.go (campaign). */
export function campaign(r: Raft, kind: CampaignKind): void {
  const isPreVote = kind === "pre-vote";
  if (isPreVote) r.becomePreCandidate();
  else r.becomeCandidate();
  for (const id of r.membership.voters) {
    if (id === r.id) continue;
    const m = r.message(isPreVote ? "MsgPreVote" : "MsgVote", id);
    m.index = r.log.lastIndex;
    m.logTerm = r.log.lastTerm;
    m.context = kind === "transfer" ? 1 : 0;
    if (isPreVote) {
      m.term = r.term + 1;
      r.send(m);
    } else {
      // Persist the new term first. Otherwise, after a crash, we could campaign twice in one term with different logs.
      r.sendAfterSync(m);
    }
  }
  // A self-vote counts only once durable (see `persisted`). A pre-vote needs no persistence.
  if (isPreVote) recordVote(r, r.id, true);
}

/** Records a vote response and acts on the tally. */
export function recordVote(r: Raft, from: NodeId, granted: boolean): void {
  if (!r.votes.has(from)) r.votes.set(from, granted);
  let yes = 0;
  let no = 0;
  for (const id of r.membership.voters) {
    const vote = r.votes.get(id);
    if (vote === true) yes++;
    else if (vote === false) no++;
  }
  const result = voteResult(r.membership.voters.length, yes, no);
  if (result === "lost") r.becomeFollower(r.term, NONE);
  else if (result === "won" && r.role === "pre-candidate") campaign(r, "vote");
  else if (result === "won") r.becomeLeader();
}

/**
 * Grants or rejects a vote or pre-vote (§5.2, §5.4.1). At most one real vote is granted per term, and it is persisted
 * before being sent. Pre-votes are not persisted, and may be granted to several candidates for the same term.
 * Models etcd-io/raft: raft.go (Step, MsgVote and MsgPreVote).
 */
export function handleVoteRequest(r: Raft, m: Message): void {
  const isPreVote = m.type === "MsgPreVote";
  const free = r.vote === m.from || (r.vote === NONE && r.lead === NONE) || (isPreVote && m.term > r.term);
  const granted = free && r.log.isUpToDate(m.index, m.logTerm);
  const response = r.message(isPreVote ? "MsgPreVoteResp" : "MsgVoteResp", m.from);
  response.reject = !granted;
  // A granted pre-vote carries the request's term, not the local one.
  if (granted) response.term = m.term;
  if (granted && !isPreVote) {
    r.electionElapsed = 0;
    r.vote = m.from;
    r.sendAfterSync(response);
  } else {
    r.send(response);
  }
}

/** Handles a message as a candidate or pre-candidate. */
export function stepCandidate(r: Raft, m: Message): void {
  switch (m.type) {
    case "MsgApp":
      r.becomeFollower(m.term, m.from);
      handleAppend(r, m);
      break;
    case "MsgHeartbeat":
      r.becomeFollower(m.term, m.from);
      handleHeartbeat(r, m);
      break;
    case "MsgSnap":
      r.becomeFollower(m.term, m.from);
      handleSnapshot(r, m);
      break;
    case "MsgPreVoteResp":
      if (r.role === "pre-candidate") recordVote(r, m.from, !m.reject);
      break;
    case "MsgVoteResp":
      if (r.role === "candidate") recordVote(r, m.from, !m.reject);
      break;
    default:
      // Without a leader, proposals and reads are dropped. The host's deadline fails the client's request.
      break;
  }
}

import { handleAppend, handleHeartbeat, handleSnapshot } from "./append";
import { campaign } from "./election";
import type { Raft } from "./raft";
import type { Message } from "./types";
import { NONE } from "./types";

/** Handles a message as a follower. Models etcd-io/raft: raft.go (stepFollower). */
export function stepFollower(r: Raft, m: Message): void {
  switch (m.type) {
    case "MsgApp":
      recordLeaderContact(r, m);
      handleAppend(r, m);
      break;
    case "MsgHeartbeat":
      recordLeaderContact(r, m);
      handleHeartbeat(r, m);
      break;
    case "MsgSnap":
      recordLeaderContact(r, m);
      handleSnapshot(r, m);
      break;
    case "MsgProp":
    case "MsgReadIndex":
    case "MsgTransferLeader":
      // Forward to the leader, but never back to the sender.
      if (r.lead !== NONE && r.lead !== m.from)
        r.send(Object.assign(r.message(m.type, NONE), m, { to: r.lead }));
      break;
    case "MsgReadIndexResp":
      r.addReadState(m.index, m.context);
      break;
    case "MsgTimeoutNow":
      // A leadership transfer skips pre-vote, and voters ignore the leader lease.
      if (r.promotable) campaign(r, "transfer");
      break;
    default:
      break;
  }
}

function recordLeaderContact(r: Raft, m: Message): void {
  r.electionElapsed = 0;
  r.lead = m.from;
}

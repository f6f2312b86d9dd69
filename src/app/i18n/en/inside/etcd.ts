/** English messages for etcd's inside view and the picture of the masters. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const etcd = {
  idle: markedCaption(
    "There are *no recent writes*.",
    "Heartbeats and Events are hidden. Change an object to see its log entry.",
  ),
  entries: "Entries",
  entry: (index: number) => `entry ${index}`,
  later: "Later entries",
  stations: { append: "Append", replicate: "Replicate", commit: "Commit", apply: "Apply" },
  operations: { create: "new", update: "changed", status: "status", delete: "removed", bind: "bound" },
  replicationStates: { missing: "missing", writing: "writing", stored: "on disk", applied: "applied" },
  messages: {
    forward: (from: string, to: string) => `${from} forwards the write to ${to}.`,
    append: (from: string, to: string) => `${from} sends the entry to ${to}.`,
    "vote-request": (from: string, to: string) => `${from} asks ${to} for its vote.`,
    vote: (from: string, to: string) => `${from} votes for ${to}.`,
  },
  lost: "The message does not arrive.",
  received: (host: string) => `The API server on ${host} receives the request.`,
  cut: (a: string, b: string) => `The link between ${a} and ${b} is cut.`,
  partRoles: { active: "active", leading: "leader", standby: "standby", down: "not running" },
  uncommitted: "not committed",
  oldValue: "old value",
  notStored: "not stored",
  revision: (revision: number) => `revision ${revision}`,
  key: "key",
  value: "value (excerpt)",
  moreKeys: (count: number) => `and ${count} more`,
  yourNodes: "Your nodes",
  keeps: "Stored keys",
  size: (keys: number, revision: number) =>
    `${plural(keys, "key")}, revision ${revision} (counts only entries that change keys)`,
  noKeys: "Keys can be read only at the current time, from a running member.",
  up: "Up one level",
  close: "Back to the members",
  encrypted: "encrypted",
  plain: "not encrypted; shown as YAML, without managedFields",
  captions: {
    seeksLeader: markedCaption(
      "The write *waits for a leader*.",
      "Only the leader appends to the log. An election requires a quorum.",
    ),
    noLeader: markedCaption(
      "*No leader* has accepted this write.",
      "It is not in any log. Without a quorum there is no leader, so writes fail.",
    ),
    append: (leader: string, index: number, what: string) =>
      markedCaption(
        `The leader ${leader} adds *entry ${index}* to its log.`,
        `${what}. It is not committed yet.`,
      ),
    sends: markedCaption(
      "The leader *sends the entry* to the followers.",
      "No follower has stored it yet. The client is waiting.",
    ),
    copied: (count: number, lacking: string) =>
      markedCaption(
        `*${plural(count, "other member has", "other members have")}* stored the entry.`,
        lacking === ""
          ? "Each writes it to disk, then acknowledges it to the leader."
          : `Not on disk yet: ${lacking}.`,
      ),
    committed: (have: number, all: number, needed: number) =>
      markedCaption(
        `The entry is on ${have} of ${plural(all, "disk")}: *it is committed*.`,
        `The quorum is ${needed}. The leader does not wait for more members.`,
      ),
    waiting: (needed: number, all: number) =>
      markedCaption(
        "The entry *waits for a quorum*.",
        `It is committed once ${needed} of ${all} members have confirmed that it is on disk.`,
      ),
    late: markedCaption(
      "*No quorum* has confirmed the entry.",
      "The client got an error. The entry is committed only if the next leader has it.",
    ),
    lost: markedCaption(
      "The entry was *dropped*.",
      "It was never committed, and a new leader has overwritten it.",
    ),
    applied: (name: string, index: number) =>
      markedCaption(
        `etcd applies entry ${index}: the change to *${name}* is saved.`,
        "All members apply the same entries in the same order. The API servers are then notified.",
      ),
    inVain: markedCaption(
      "The entry *changes no key*.",
      "Either another client changed the key first, or etcd has a space alarm.",
    ),
    leaderless: markedCaption("etcd has *no leader* now.", "Writes wait until a quorum elects one."),
  },
};

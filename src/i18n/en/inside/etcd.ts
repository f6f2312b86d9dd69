/** English messages for etcd's inside view. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const etcd = {
  idle: markedCaption(
    "*Nothing new* was written lately.",
    "Heartbeats and Events are left out. Change something to see its entry.",
  ),
  title: (members: number) => `One log, ${plural(members, "copy", "copies")}`,
  leftOut: "Raft · heartbeats and Events are left out",
  entries: "Entries",
  entry: (index: number) => `entry ${index}`,
  later: "Later entries",
  noneLater: "none yet",
  stations: { append: "Leader writes", replicate: "Others copy", commit: "Majority", apply: "Keys change" },
  roles: {
    leader: "leader",
    follower: "follower",
    candidate: "candidate",
    "pre-candidate": "candidate",
    learner: "learner",
    stopped: "not running",
    frozen: "frozen",
    "no-power": "no power",
  },
  deeds: { create: "new", update: "changed", status: "status", delete: "removed", bind: "bound" },
  copies: { missing: "missing", writing: "writing", stored: "on disk", applied: "applied" },
  quorum: (needed: number) => `quorum: ${needed}`,
  count: (have: number, all: number) => `${have} of ${all}`,
  states: { committed: "✓ counts", waiting: "not yet", late: "no majority", lost: "dropped" },
  keeps: "What it keeps now",
  size: (keys: number, revision: number) =>
    `${plural(keys, "key")}, revision ${revision} (counts only entries that change keys)`,
  noKeys: "Keys can be read only in the present, on a member that runs.",
  up: "One folder up",
  close: "Back to the log",
  encrypted: "encrypted",
  plain: "not encrypted; shown as YAML, without managedFields",
  said: {
    seeksLeader: markedCaption(
      "The write *waits for a leader* to take it.",
      "Only a leader adds to the log. To elect one takes a majority.",
    ),
    noLeader: markedCaption(
      "*No leader* has taken this write.",
      "It is in no log. Without a majority there is no leader, and nothing can change.",
    ),
    append: (leader: string, index: number, what: string) =>
      markedCaption(
        `The leader ${leader} adds *entry ${index}* to its log.`,
        `${what}. It does not count yet.`,
      ),
    sends: markedCaption(
      "The leader *sends the entry* to the others.",
      "None of them has it on disk yet. The writer waits.",
    ),
    copied: (count: number, lacking: string) =>
      markedCaption(
        `*${plural(count, "other member has", "other members have")}* copied it.`,
        lacking === ""
          ? "Each writes it to its disk, then tells the leader."
          : `Not on disk yet: ${lacking}.`,
      ),
    committed: (have: number, all: number, needed: number) =>
      markedCaption(
        `It is on ${have} of ${plural(all, "disk")}: *the entry counts*.`,
        `The majority is ${needed}. Nobody waits for more.`,
      ),
    waiting: (needed: number, all: number) =>
      markedCaption(
        "The entry *waits for its majority*.",
        `It counts when the leader knows that ${needed} of ${all} have it on disk.`,
      ),
    late: markedCaption(
      "*No majority* has confirmed the entry.",
      "The writer got an error. A later leader may still keep the entry, or drop it.",
    ),
    lost: markedCaption(
      "The entry was *dropped*.",
      "It never counted. A new leader has put another in its place.",
    ),
    applied: (name: string, index: number) =>
      markedCaption(
        `etcd applies entry ${index}: the change of *${name}* is saved.`,
        "All members apply the same entries in the same order. Now the API servers hear of it.",
      ),
    inVain: markedCaption(
      "The entry *changes no key*.",
      "The key was not as its writer expected. Somebody else was first.",
    ),
    leaderless: markedCaption(
      "etcd has *no leader* now.",
      "Nothing can be written until a majority elects one.",
    ),
  },
};

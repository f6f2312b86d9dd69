/** English messages for the inside view of an election. */
import { markedCaption } from "../../marked-caption";
import { plural } from "../plural";

export const election = {
  phases: { timeout: "No leader", election: "Election", outcome: "Result" },
  raftRoles: { timeout: "running", election: "candidate", outcome: "leader", other: "running" },
  leaseRoles: { timeout: "standby", election: "writes first", outcome: "leader", other: "standby" },
  holder: (host: string | undefined) => `Lease: ${host ?? "not renewed"}`,
  tally: (votes: number, needed: number) => `${plural(votes, "vote")}, ${needed} needed`,
  writesSucceed: "writes succeed",
  writesFail: "writes fail",
  captions: {
    silent: markedCaption(
      "etcd needs *a new leader*.",
      "A follower starts an election after 1 to 2 s without a leader's heartbeat.",
    ),
    votes: (host: string, votes: number, members: number, needed: number) =>
      markedCaption(
        `${host} requests votes, and gets *${votes} of ${members}*.`,
        `It needs ${needed}, including its own. No member votes for a candidate with an older log.`,
      ),
    leads: (host: string) =>
      markedCaption(
        `*${host} is the leader*, and accepts writes.`,
        "Its log has every committed entry, so no data is lost.",
      ),
    minority: (up: number, members: number) =>
      markedCaption(
        `Only *${up} of ${members} members* can take part.`,
        "A leader steps down if it does not hear from a majority.",
      ),
    tooFew: (needed: number) =>
      markedCaption(
        `No candidate can get *the ${needed} votes* that it needs.`,
        "The majority is counted among all members, including those that are down.",
      ),
    noLeader: markedCaption(
      "Without a leader, *every write fails*.",
      "etcd recovers by itself once a majority is back.",
    ),
    expired: (component: string) =>
      markedCaption(
        `No leader renews *the Lease* of ${component}.`,
        "By default, a leader renews it every 2 s, and it expires after 15 s.",
      ),
    acquires: (host: string) =>
      markedCaption(
        `${host} is the first to *write its name* into the Lease.`,
        "There is no vote. The API server rejects a competing write as a conflict.",
      ),
    active: (host: string, component: string) =>
      markedCaption(
        `${component} on *${host}* starts working.`,
        "It needs nothing from an earlier leader: all state comes from the API server.",
      ),
  },
};

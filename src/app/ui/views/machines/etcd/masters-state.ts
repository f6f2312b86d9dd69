/** The part of the masters' model that the map draws. It stays the same while the cluster is at rest. */
import type { ClientRequest, MastersView } from "../../../../../scene/masters/types";
import { mastersModel, type Member, type Meter, type Transfer } from "../../shared/masters/model";

export interface MemberState extends Pick<Member, "role" | "problem" | "progress"> {
  readonly host: string;
}

export type BlockedRequest = Pick<ClientRequest, "state" | "server" | "action">;

export interface MastersState {
  readonly members: readonly MemberState[];
  readonly meter: Meter;
  /** The messages of an election. */
  readonly votes: readonly Transfer[];
  /** The user's request, if it waits for a quorum or has failed without one. */
  readonly blocked: BlockedRequest | undefined;
}

const AT_REST: MastersView = {
  time: 0,
  hosts: [],
  voters: undefined,
  lastActionAt: 0,
  write: undefined,
  attempt: undefined,
  campaign: undefined,
  keys: [],
};

/** @param sent the request of the shown step, which the records have only once time has passed */
export function mastersStateOf(
  view: MastersView | undefined,
  plane: Parameters<typeof mastersModel>[1],
  sent?: Pick<ClientRequest, "at" | "action">,
): MastersState {
  const { members, meter, transfers, request: recorded } = mastersModel(view ?? AT_REST, plane);
  const isUnrecorded = sent && (recorded?.at ?? -1) < sent.at;
  const request: BlockedRequest | undefined = isUnrecorded
    ? { ...sent, state: "pending", server: undefined }
    : recorded;
  const isElection = meter.counts === "votes" || meter.counts === "pre-votes";
  // A write's copies have their own picture, so the map's meter counts only members and votes.
  const { meter: ofMembers } = mastersModel(AT_REST, plane);
  const isBlocked =
    ofMembers.result === "no-quorum" && request?.state !== "accepted" && request?.state !== "rejected";
  return {
    members: members.map(({ host, role, problem, progress }) => ({ host: host.id, role, problem, progress })),
    meter: isElection ? meter : ofMembers,
    // A request for a vote is drawn while it is on its way, or if its loss explains why nobody leads.
    votes: transfers.filter(({ kind, state }) =>
      kind === "vote-request" && state === "lost"
        ? meter.result !== "elected"
        : isElection && (kind === "vote" || state === "in-flight"),
    ),
    blocked: isBlocked ? request : undefined,
  };
}

/** Steps for the "Every message" depth and for etcd elections. */
import { at, listIn, textIn } from "../../shared/data/record";
import type { Cluster } from "../../cluster/cluster";
import type { Message } from "../../machine/kernel/message";
import { SECOND } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { messageView } from "../views/message-view";
import { shortPodName } from "../pod-name";
import type { Consequences } from "./causes";
import { processParticipant } from "./lanes";
import { noteOf } from "./notes";
import { inOrder, label, type Step } from "./step";
import type { RaftKey } from "./types";

function raftKeyOf({ kind, payload }: Message): RaftKey | undefined {
  if (kind !== "datagram") return undefined;
  const isRejected = at(payload, "reject") === true;
  switch (textIn(payload, "type")) {
    case "MsgPreVote":
      return "pre-vote";
    case "MsgPreVoteResp":
      return isRejected ? "no-vote" : "would-vote";
    case "MsgVote":
      return "ask-vote";
    case "MsgVoteResp":
      return isRejected ? "no-vote" : "vote";
    case "MsgApp":
      return listIn(at(payload, "entries")).length > 0 ? "append" : "commit";
    case "MsgAppResp":
      return isRejected ? undefined : "ack";
    default:
      return undefined;
  }
}

const termOf = ({ payload }: Message): number => Number(at(payload, "term"));

function stepOf(message: Message): Step | [] {
  const view = messageView(message);
  if (!view) return [];
  const raft = raftKeyOf(message);
  const isResponse = message.kind === "response" || message.kind === "end" || view.shape === "raft-reply";
  const text = view.label.replace("/default", "").split(" ").map(shortPodName).join(" ");
  return {
    kind: isResponse ? "answer" : view.shape === "watch" ? "watch" : "request",
    at: message.sent,
    from: processParticipant(view.from),
    to: processParticipant(view.to),
    label: raft ? label(raft, "", termOf(message)) : label("raw", text),
    isLost: message.dropped || view.stopped !== undefined,
    message,
  };
}

export const messageSteps = ({ facts, messages = [] }: Consequences, max: number): Step[] =>
  inOrder([...facts.flatMap((fact) => noteOf(fact) ?? []), ...messages.slice(0, max).flatMap(stepOf)]);

/** Voting rounds older than this are not part of the displayed election. */
export const ELECTION_WINDOW = 10 * SECOND;

/** Collects the votes that elected a leader, and its first append to each peer with the response. */
export function electionOf(
  { kernel: { trace, now } }: Cluster,
  won: Fact<"raft-leader">,
  fault: Fact | undefined,
): Consequences {
  const before = trace.factsAfter(0).findLast(({ id, kind }) => kind === "raft-leader" && id < won.id);
  const since = Math.max(fault?.at ?? won.at - ELECTION_WINDOW, (before?.at ?? 0) + 1);
  const routes = new Set<string>();
  const messages = trace.loudSince(since)?.filter((message) => {
    const key = message.received <= now && message.sent < won.at + SECOND ? raftKeyOf(message) : undefined;
    if (key === undefined || termOf(message) > won.data.term) return false;
    if (key.endsWith("vote")) return true;
    const route = message.route.map(({ name }) => name).join(" ");
    return termOf(message) === won.data.term && !routes.has(route) && Boolean(routes.add(route));
  });
  return { facts: fault ? [fault, won] : [won], messages };
}

/** Inserts the votes of each etcd election, which count as decisions although they are not writes. */
export function withVotes(cluster: Cluster, steps: readonly Step[], root: Fact): Step[] {
  const merged = [...steps];
  for (const { fact } of steps) {
    if (fact?.kind !== "raft-leader") continue;
    const fault = root !== fact && fact.at - root.at < ELECTION_WINDOW ? root : undefined;
    const { messages = [] } = electionOf(cluster, fact, fault);
    for (const vote of messages.filter((one) => raftKeyOf(one)?.endsWith("vote")).flatMap(stepOf))
      merged.splice(merged.findLastIndex((step) => step.at <= vote.at) + 1, 0, vote);
  }
  return merged;
}

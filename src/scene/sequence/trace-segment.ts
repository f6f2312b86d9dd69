/** Selects the trace segment that follows from a root, and builds its steps. */
import { baseName } from "../../shared/text/path";
import type { Depth } from "../../shared/contracts/views";
import { parsePath } from "../../kubernetes/api/requests/request-info";
import type { Cluster } from "../../cluster/cluster";
import type { Message } from "../../machine/kernel/message";
import type { Fact } from "../../machine/kernel/trace";
import { attributeFaults } from "./attribution";
import { consequencesOf, type Consequences } from "./causes";
import { YOU } from "./lanes";
import { ELECTION_WINDOW, electionOf, messageSteps, withVotes } from "./messages";
import { withAction } from "./notes";
import { rejectedWritesAmong } from "./rejected-writes";
import { withSetsNamed } from "./replica-sets";
import { factOfRoot } from "./roots";
import { groupsOf, type Group } from "./rows";
import type { Root } from "./types";
import { writeSteps } from "./writes";

export const MAX_ROWS = 2000;

/** `first` is the action or fact that starts the segment. */
interface TraceSegment extends Consequences {
  readonly first: Root;
}

/** Number of past actions searched for a conflict, since users edit files between attempts. */
const CONFLICT_LOOKBACK = 8;

/** Joins a user's conflict with the preceding write and the retry, although each is a separate action. */
function withConflict(
  cluster: Cluster,
  segmentOf: (roots: readonly Root[]) => TraceSegment | undefined,
  actions: readonly Root[],
): TraceSegment | undefined {
  const last = actions.slice(-CONFLICT_LOOKBACK);
  const kept = last.reduce<readonly Message[] | undefined>(
    (found, { at }) => found ?? cluster.kernel.trace.loudSince(at),
    undefined,
  );
  const conflicts = rejectedWritesAmong(kept ?? []).filter(
    ({ asked, answered }) => asked.from?.lane === YOU && answered.label.key === "conflict",
  );
  if (conflicts.length === 0) return undefined;
  // One letter per action: c = conflict, w = write to that object, o = other, - = local to the workstation.
  const letters = last.map((root) => {
    const { facts = [], messages = [] } = segmentOf([root]) ?? {};
    if (conflicts.some(({ asked }) => messages.some((message) => message === asked.message))) return "c";
    const first = facts.find(({ host }) => host !== "" && host !== "workstation");
    if (!first) return root.deed?.key === "typed" || root.deed?.key === "write-file" ? "-" : "o";
    const paths = conflicts.map(({ path }) => parsePath(path));
    return paths.some(
      ({ resource, name }) => first.subject.startsWith(resource) && baseName(first.subject) === name,
    )
      ? "w"
      : "o";
  });
  const story = /(?:w-*)?c[c-]*w?$/.exec(letters.join(""));
  if (!story) return undefined;
  const from = letters.indexOf("c", story.index);
  const [earlier, tries] = [segmentOf(last.slice(story.index, from)), segmentOf(last.slice(from))];
  if (!earlier || !tries) return tries;
  // The earlier write's effects would obscure the conflict.
  const facts = earlier.facts.slice(0, earlier.facts.findIndex(({ kind }) => kind === "object") + 1);
  const own =
    earlier.messages?.filter(({ exchange }) => exchange?.connection.client.host.kind === "workstation") ?? [];
  return {
    first: earlier.first,
    facts: [...facts, ...tries.facts],
    messages: tries.messages && [...own, ...tries.messages],
  };
}

export function traceSegmentAt(
  cluster: Cluster,
  root: Root,
  roots: readonly Root[],
): TraceSegment | undefined {
  const attribution = attributeFaults(cluster);
  const actions = roots.slice(0, roots.indexOf(root) + 1).filter(({ deed }) => deed);
  const fact = factOfRoot(cluster, root.id);
  if (fact?.kind === "raft-leader") {
    const fault = attribution.detections.get(fact);
    const action = actions.find(
      ({ id, at }) => at === fault?.at && root.at - at < ELECTION_WINDOW && factOfRoot(cluster, id) === fault,
    );
    return { ...electionOf(cluster, fact, action && fault), first: action ?? root };
  }
  const segmentOf = ([first, ...later]: readonly Root[]): TraceSegment | undefined => {
    const begins = first && factOfRoot(cluster, first.id);
    return (
      first &&
      begins && {
        first,
        ...consequencesOf(
          cluster,
          begins,
          attribution,
          later.flatMap(({ id }) => factOfRoot(cluster, id) ?? []),
        ),
      }
    );
  };
  return (root.deed && withConflict(cluster, segmentOf, actions)) ?? segmentOf([root]);
}

const isSlim = (fact: Fact): boolean => fact.kind === "object" && !fact.data.prev && !fact.data.next;

export const isSegmentComplete = (segment: TraceSegment | undefined, depth: Depth): boolean =>
  segment !== undefined &&
  !segment.facts.some(isSlim) &&
  (segment.messages !== undefined ||
    (depth === "decisions" && !segment.facts.some(({ kind }) => kind === "raft-leader")));

/** Returns the steps of each row, with their trace data. */
export function groupsAt(
  cluster: Cluster,
  segment: TraceSegment | undefined,
  depth: Depth,
  systemPods = false,
): Group[] {
  const fact = segment?.facts[0];
  if (!segment || !fact) return [];
  const steps =
    depth === "messages"
      ? messageSteps(segment, MAX_ROWS + 1)
      : withVotes(cluster, withSetsNamed(writeSteps(cluster, segment, depth === "writes", systemPods)), fact);
  return groupsOf(withAction(steps, fact, segment.first.deed), fact.at);
}

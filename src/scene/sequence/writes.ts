/** Steps for the "Decisions" and "All writes" depths: each write, and the watch event that triggered it. */
import { baseName } from "../../shared/text/path";
import type { Cluster } from "../../cluster/cluster";
import type { Message } from "../../machine/kernel/message";
import { SECOND } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { captionOf } from "../narration/captions";
import { shortPodName } from "../pod-name";
import { initializesNode } from "../start-stop/component-state";
import type { Consequences } from "./causes";
import { isLoopFact } from "./faults";
import { watchLabel, writeLabel } from "./labels";
import { participantOf, requestBehind, writerOf, YOU, type Participant } from "./lanes";
import { noteOf } from "./notes";
import { rejectedWritesAmong, type RejectedWrite } from "./rejected-writes";
import { label, type Step } from "./step";
import { SystemActivity } from "../narration/system-activity";

type Write = Fact<"object">;

const BOOKKEEPING = /^(?:events|endpoints|endpointslices|controllerrevisions|leases|ipaddresses)\//;

/** True for writes with a significant caption, and comparable writes to kinds without captions. */
export function isDecision(fact: Write): boolean {
  const caption = captionOf(fact);
  if (caption) return !fact.data.next || (caption.weight > 0 && caption.key !== "deployments-done");
  const { prev, next } = fact.data;
  if (BOOKKEEPING.test(fact.subject)) return isLoopFact(fact) && writeLabel(fact).key === "lease";
  if (!prev || !next) return prev !== next;
  return (
    initializesNode(fact) ||
    writeLabel(fact).key === "scale" ||
    prev.metadata.ownerReferences?.length !== next.metadata.ownerReferences?.length
  );
}

const isOfSystem = ({ subject }: Fact): boolean => /^(?!leases)[^/]+\/kube-system\//.test(subject);

/** Omits the more than 100 roles and add-ons created when the first API server starts. Keeps Nodes and the workload. */
function withoutBootstrap(consequences: Consequences): Consequences {
  const { facts } = consequences;
  const start = facts.find(({ subject }) => subject === "namespaces/kube-system");
  if (start?.kind !== "object" || start.data.type !== "create") return consequences;
  const isBootstrap = ({ kind, subject, data }: Fact): boolean =>
    kind === "object" &&
    (data.user === start.data.user || (!data.user.startsWith("system:") && !subject.includes("/default/")));
  return { ...consequences, facts: facts.filter((fact) => !isBootstrap(fact)) };
}

class WriteStepBuilder {
  readonly #cluster: Cluster;
  readonly #facts: ReadonlyMap<number, Fact>;
  /** Watch events by write and receiver; responses by time and sender. */
  readonly #messages: Map<string, Message> | undefined;
  readonly #steps: Step[] = [];
  /** Maps a fact ID to the fact's step, or to the nearest step in its causal chain. */
  readonly #nearest = new Map<number, Step | undefined>();
  readonly #watchSteps = new Map<string, Step>();
  readonly #conflicts = new Map<string, Step>();

  constructor(cluster: Cluster, { facts, messages }: Consequences) {
    this.#cluster = cluster;
    this.#facts = new Map(facts.map((fact) => [fact.id, fact]));
    this.#messages = messages && new Map();
    for (const message of messages ?? []) {
      const { kind, story, to, from, sent, dropped } = message;
      const key =
        kind === "stream" ? `${story} to ${to?.id}` : kind === "response" ? `${sent} from ${from.id}` : "";
      if (key !== "" && !dropped && !this.#messages?.has(key)) this.#messages?.set(key, message);
    }
  }

  /** Returns the routine activity of system pods. */
  routineFacts(): ReadonlySet<Fact> {
    const activity = new SystemActivity(this.#cluster);
    const routine = new Set<Fact>();
    for (const fact of this.#facts.values()) {
      const caption = activity.classify(fact, captionOf(fact), this.#cluster.openedAt);
      if (caption ? caption.background : isOfSystem(fact) && !activity.isRelevant()) routine.add(fact);
    }
    return routine;
  }

  /** Returns the decisions, or with `isAll` every fact, except `routine` ones that triggered none of the others. */
  select(isAll: boolean, routine: ReadonlySet<Fact>): ReadonlySet<Fact> {
    const chosen = new Set<Fact>();
    for (const fact of [...this.#facts.values()].reverse()) {
      const actor = this.#actorOf(fact);
      const matters = (isAll || fact.kind !== "object" || isDecision(fact)) && !routine.has(fact);
      if (!matters && actor?.lane !== YOU && !chosen.has(fact)) continue;
      chosen.add(fact);
      const reason = actor && this.#triggerOf(fact, actor);
      if (reason) chosen.add(reason);
    }
    return chosen;
  }

  steps(chosen: ReadonlySet<Fact>, rejections: RejectedWrite[], isAll: boolean): Step[] {
    const addRejectionsUntil = (time: number): void => {
      const later = rejections.findIndex(({ answered }) => answered.at > time);
      for (const { asked, answered, path } of rejections.splice(0, later < 0 ? Infinity : later)) {
        this.#steps.push(asked, answered);
        if (answered.label.key === "conflict")
          this.#conflicts.set(`${asked.from?.lane} ${asked.from?.host} ${path}`, answered);
      }
    };
    for (const fact of this.#facts.values()) {
      addRejectionsUntil(fact.at);
      const cause = isLoopFact(fact) ? undefined : this.#nearest.get(fact.cause);
      const step = chosen.has(fact) ? this.#stepOf(fact, cause, isAll) : undefined;
      if (step) this.#steps.push(step);
      this.#nearest.set(fact.id, step ?? cause);
    }
    addRejectionsUntil(Infinity);
    return this.#steps;
  }

  #stepOf(fact: Fact, before: Step | undefined, isAll: boolean): Step | undefined {
    const { at, host, subject } = fact;
    const from = this.#actorOf(fact);
    const cause = (from && this.#addWatchStep(fact, from)) ?? before;
    if (from && fact.kind === "container-start") {
      const to = participantOf(`${host}/containerd`);
      const message = this.#messages?.get(`${at} from ${to.id}`);
      return {
        kind: "request",
        at,
        from,
        to,
        label: label("start", shortPodName(baseName(subject))),
        fact,
        message,
        cause,
      };
    }
    if (!from || fact.kind !== "object") {
      const note = noteOf(fact);
      const isDrawn = note?.told?.key === "refused" && this.#steps.at(-1)?.kind === "answer";
      return note && !isDrawn ? { ...note, cause } : undefined;
    }
    const caption = captionOf(fact);
    // The watch event shows this better than the kubelet's status write.
    if (caption?.key === "pods-found" && !isAll) return undefined;
    const to = participantOf(`${host}/${fact.process}`);
    const tried = `${from.lane} ${from.host} ${requestBehind(this.#cluster, fact)?.info.path}`;
    const conflict = this.#conflicts.get(tried);
    this.#conflicts.delete(tried);
    const isRetry = conflict !== undefined && !isLoopFact(fact);
    return {
      kind: "write",
      at,
      from,
      to,
      label: writeLabel(fact, caption),
      told: caption,
      fact,
      cause,
      isRetry,
    };
  }

  #actorOf(fact: Fact): Participant | undefined {
    if (fact.kind === "object") return writerOf(this.#cluster, fact);
    if (fact.kind === "schedule-decision") return participantOf(`${fact.host}/${fact.process}`);
    return fact.kind === "container-start" ? participantOf(`${fact.host}/kubelet`) : undefined;
  }

  /** The write by another participant that `actor` was reacting to. */
  #triggerOf(fact: Fact, actor: Participant): Write | undefined {
    if (actor.lane === YOU || isLoopFact(fact) || fact.subject.startsWith("events/")) return undefined;
    for (
      let cause = this.#facts.get(fact.cause);
      cause && !isLoopFact(cause);
      cause = this.#facts.get(cause.cause)
    ) {
      if (cause.kind !== "object" || writerOf(this.#cluster, cause).lane === actor.lane) continue;
      return this.#messages?.has(`${cause.id} to ${actor.id}`) === false ? undefined : cause;
    }
    return undefined;
  }

  /** Adds the watch event, once for all its effects. */
  #addWatchStep(fact: Fact, to: Participant): Step | undefined {
    const reason = this.#triggerOf(fact, to);
    if (!reason) return undefined;
    const from = participantOf(`${reason.host}/${reason.process}`);
    const key = `${reason.id} ${to.lane} ${to.id}`;
    if (from.lane === to.lane) return undefined;
    if (this.#watchSteps.has(key)) return fact.cause === reason.id ? this.#watchSteps.get(key) : undefined;
    const message = this.#messages?.get(`${reason.id} to ${to.id}`);
    const at = message?.received ?? reason.at;
    const step: Step = {
      kind: "watch",
      at,
      from,
      to,
      label: watchLabel(reason, to.process),
      fact: reason,
      message,
      cause: this.#nearest.get(reason.id),
    };
    // Insert the watch event directly above its effect, unless the effect was delayed.
    this.#steps.splice(this.#steps.findLastIndex((one) => one.at < at + SECOND) + 1, 0, step);
    this.#watchSteps.set(key, step);
    return step;
  }
}

export function writeSteps(
  cluster: Cluster,
  consequences: Consequences,
  isAll: boolean,
  systemPods: boolean,
): Step[] {
  const writes = new WriteStepBuilder(cluster, isAll ? consequences : withoutBootstrap(consequences));
  const routine = systemPods ? new Set<Fact>() : writes.routineFacts();
  const routinePaths = new Set(
    [...routine].map((fact) => fact.kind === "object" && requestBehind(cluster, fact)?.info.path),
  );
  const rejections = rejectedWritesAmong(consequences.messages ?? []).filter(
    ({ asked, path }) => (isAll && !routinePaths.has(path)) || asked.from?.lane === YOU,
  );
  return writes.steps(writes.select(isAll, routine), rejections, isAll);
}

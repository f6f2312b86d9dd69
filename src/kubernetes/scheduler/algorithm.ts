import { seededHash } from "../../machine/kernel/seeded-hash";
import { feasibleNodesToFind } from "./config";
import type { Diagnosis, RejectedNode } from "./diagnosis";
import { Rejection } from "./framework/plugin";
import type { FilterSet, Framework, PluginScores, Prepared } from "./framework/framework";
import type { NodeInfo } from "./node-info";
import type { PodInfo } from "./pod-info";
import type { Nominator } from "./queue/nominator";
import type { Snapshot } from "./snapshot";

/** The result of a scheduling attempt. */
export interface Attempt {
  readonly chosen: NodeInfo | undefined;
  /** Nodes that passed the filters. They are scored only if there are several. */
  readonly feasible: readonly NodeInfo[];
  /** Per-plugin scores and weighted totals, indexed like `feasible`. Empty if scoring was skipped. */
  readonly scores: readonly PluginScores[];
  readonly totals: readonly number[];
  readonly diagnosis: Diagnosis;
  /** The prepared filters, for preemption. Undefined if a plugin rejected all nodes up front. */
  readonly filters: FilterSet | undefined;
}

type PreparedFilters = Extract<Prepared, { readonly rejection: undefined }>;

const NO_SCORES: readonly PluginScores[] = [];

/** Filters, scores and selects nodes (upstream `pkg/scheduler/schedule_one.go`). */
export class Algorithm {
  readonly #framework: Framework;
  readonly #snapshot: Snapshot;
  readonly #nominator: Nominator;
  readonly #seed: number;
  /** The index at which the next search resumes. */
  #start = 0;

  constructor(framework: Framework, snapshot: Snapshot, nominator: Nominator, seed: number) {
    this.#framework = framework;
    this.#snapshot = snapshot;
    this.#nominator = nominator;
    this.#seed = seed;
  }

  /** Selects a node without changing the cache. The caller must act on the result within the same event. */
  schedule(pod: PodInfo): Attempt {
    const nodes = this.#snapshot.nodes.length;
    const prepared = this.#framework.prepare(pod);
    if (prepared.rejection !== undefined) {
      const { rejection } = prepared;
      return nothing({ nodes, rejected: [], others: rejection, preFilter: rejection }, undefined);
    }
    const { feasible, rejected } = this.#search(pod, prepared);
    const others = elsewhere(prepared);
    const diagnosis: Diagnosis = { nodes, rejected, others, preFilter: undefined };
    if (feasible.length === 0) return nothing(diagnosis, prepared.filters);
    if (feasible.length === 1) {
      const chosen = feasible[0];
      return { ...nothing(diagnosis, prepared.filters), chosen, feasible };
    }
    const scores = this.#framework.score(pod, feasible);
    const totals = sum(scores, feasible.length);
    const chosen = this.#best(pod, feasible, totals);
    return { chosen, feasible, scores, totals, diagnosis, filters: prepared.filters };
  }

  /** Runs the filters with and without nominated pods of equal or higher priority, which may never be bound. */
  check(pod: PodInfo, filters: FilterSet, node: NodeInfo): Rejection | undefined {
    const nominated = this.#nominator.on(node.name);
    if (nominated === undefined) return filters.check(node);
    const rivals = [...nominated.values()].filter((p) => p.priority >= pod.priority && p.uid !== pod.uid);
    if (rivals.length === 0) return filters.check(node);
    const trial = node.clone();
    const trialFilters = filters.clone();
    for (const rival of rivals) if (!trial.pods.has(rival.key)) trialFilters.addPod(rival, trial);
    return trialFilters.check(trial) ?? filters.check(node);
  }

  #search(pod: PodInfo, prepared: PreparedFilters): { feasible: NodeInfo[]; rejected: RejectedNode[] } {
    const { filters, only } = prepared;
    const rejected: RejectedNode[] = [];
    const nominatedFor = this.#nominator.nodeOf(pod.key) || (pod.pod.status.nominatedNodeName ?? "");
    if (nominatedFor !== "") {
      const node = this.#snapshot.node(nominatedFor);
      const allowed = node !== undefined && (only === undefined || only.has(node.name));
      if (allowed && this.check(pod, filters, node) === undefined) return { feasible: [node], rejected };
    }
    const nodes = this.#among(only);
    const wanted = feasibleNodesToFind(nodes.length);
    const feasible: NodeInfo[] = [];
    const n = nodes.length;
    let i = 0;
    for (; i < n && feasible.length < wanted; i++) {
      const node = nodes[(this.#start + i) % n]!;
      const rejection = this.check(pod, filters, node);
      if (rejection === undefined) feasible.push(node);
      else rejected.push({ node, rejection });
    }
    if (n > 0) this.#start = (this.#start + i) % n;
    return { feasible, rejected };
  }

  /** Returns the candidate nodes, with a fast path for a single named node (DaemonSet pods). */
  #among(only: ReadonlySet<string> | undefined): readonly NodeInfo[] {
    if (only === undefined) return this.#snapshot.nodes;
    if (only.size > 1) return this.#snapshot.nodes.filter((node) => only.has(node.name));
    return [...only].flatMap((name) => this.#snapshot.node(name) ?? []);
  }

  /** Selects the highest-scoring node, breaking ties pseudorandomly per pod. */
  #best({ uid }: PodInfo, nodes: readonly NodeInfo[], totals: readonly number[]): NodeInfo | undefined {
    const maxScore = totals.reduce((a, b) => Math.max(a, b));
    const equals = nodes.filter((_node, i) => totals[i] === maxScore);
    if (equals.length === 1) return equals[0];
    let best: NodeInfo | undefined;
    let highest = -1;
    for (const node of equals) {
      const [rank] = seededHash(this.#seed, `${uid} ${node.name}`);
      if (rank <= highest) continue;
      highest = rank;
      best = node;
    }
    return best;
  }
}

function nothing(diagnosis: Diagnosis, filters: FilterSet | undefined): Attempt {
  return { chosen: undefined, feasible: [], scores: NO_SCORES, totals: [], diagnosis, filters };
}

/** The rejection for nodes outside the set that plugins preselected. */
function elsewhere({ only, onlyBy }: PreparedFilters): Rejection | undefined {
  if (only === undefined) return undefined;
  const why = `node(s) didn't satisfy plugin(s) [${onlyBy.join(" ")}]`;
  return new Rejection(onlyBy[0] ?? "", "UnschedulableAndUnresolvable", why);
}

function sum(scores: readonly PluginScores[], nodes: number): number[] {
  const totals: number[] = [];
  for (let i = 0; i < nodes; i++) totals.push(0);
  for (const { weight, scores: own } of scores) {
    for (let i = 0; i < nodes; i++) totals[i] = totals[i]! + weight * own[i]!;
  }
  return totals;
}

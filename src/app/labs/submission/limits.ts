/** The limits of a submission. All are counted and none is timed, so every machine stops at the same point. */
import type { Cluster } from "../../../cluster/cluster";
import { at } from "../../../shared/data/record";
import { SECOND } from "../../lessons/judge/run-moves";
import type { SubmissionProblem } from "../results";
import { placeOf, type Manifest } from "./manifest";

export const MAX_FILES = 500;
export const MAX_EXPANDED_CHARS = 2_000_000;
export const MAX_MANIFESTS = 200;
/** These count the objects that exist at one time because of the files. Pods that have ended or are deleted do not. */
export const MAX_PODS = 100;
export const MAX_CONTAINERS = 300;
export const MAX_OBJECTS = 1000;

/** The field that asks for a number of pods at once, and the one that may lower it. */
const POD_COUNTS: ReadonlyMap<string, readonly [wanted: string, cap?: string]> = new Map([
  ["deployments.apps", ["spec.replicas"]],
  ["replicasets.apps", ["spec.replicas"]],
  ["statefulsets.apps", ["spec.replicas"]],
  ["replicationcontrollers", ["spec.replicas"]],
  ["horizontalpodautoscalers.autoscaling", ["spec.minReplicas"]],
  ["jobs.batch", ["spec.parallelism", "spec.completions"]],
  ["cronjobs.batch", ["spec.jobTemplate.spec.parallelism", "spec.jobTemplate.spec.completions"]],
]);

/** Finds at once, and with its line, what the cluster would reach only slowly or later. */
export function podLimitProblem(manifest: Manifest): SubmissionProblem | undefined {
  const [wanted, cap] = POD_COUNTS.get(manifest.resource) ?? [];
  if (wanted === undefined) return undefined;
  const count = Math.min(
    Number(at(manifest.object, wanted)),
    Number(at(manifest.object, cap ?? wanted) ?? Infinity),
  );
  return count > MAX_PODS
    ? { type: "too-many", of: "pods", max: MAX_PODS, place: placeOf(manifest, wanted) }
    : undefined;
}

/** A budget grows with virtual time, so a long test has more. */
type Budget = Readonly<{ initial: number; perSecond: number }>;

/**
 * In the kernel's events, of which 20,000 take about a second. With one master, four rollouts of 20 replicas need
 * 120,000. An idle cluster needs about 80 a second for each master, and up to 8 for each worker.
 */
const clusterBudget = ({ masters, workers }: Cluster["config"]): Budget => ({
  initial: 110_000 + 20_000 * masters,
  perSecond: 150 + 90 * masters + 8 * workers,
});
const EVENTS_PER_WRITE = 20;
/** The events between two checks of both budgets together. */
const CHECK_INTERVAL = 64;
/** The lab chooses the users' rate, so their requests are free. One takes seven events, and more through a proxy. */
const EVENTS_PER_USER_REQUEST = 10;

/** In the steps of `Effort`, of which a million take about a second. A command that runs each second needs 200. */
const SCRIPT_BUDGET: Budget = { initial: 1_000_000, perSecond: 5000 };
const STEPS_PER_API_REQUEST = 1000;
const RESPONSE_CHARS_PER_STEP = 5;

/** The steps that a container's program needs to send a request, and to process this response. */
export const stepsOfResponse = (body: unknown): number =>
  STEPS_PER_API_REQUEST + JSON.stringify(body ?? "").length / RESPONSE_CHARS_PER_STEP;

/** Counts the work of a run from its creation. */
export class WorkMeter {
  readonly #cluster: Cluster;
  readonly #start: Readonly<{ time: number; events: number }>;
  writes = 0;
  /** In all snapshots of the scene. Each takes about as long as an event. */
  listedObjects = 0;
  /** Of the student's containers. */
  steps = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#start = { time: cluster.kernel.now, events: this.#chargedEvents() };
  }

  /** Once the used shares of both budgets add up to a whole, returns the budget with the larger share. */
  exhausted(): "script" | "cluster" | undefined {
    const scriptShare = this.steps / this.#available(SCRIPT_BUDGET);
    if (scriptShare > 1) return "script";
    if (this.#cluster.kernel.executed % CHECK_INTERVAL !== 0) return undefined;
    const events = this.#chargedEvents() - this.#start.events;
    const work = events + this.writes * EVENTS_PER_WRITE + this.listedObjects;
    const clusterShare = work / this.#available(clusterBudget(this.#cluster.config));
    if (scriptShare + clusterShare <= 1) return undefined;
    return scriptShare > clusterShare ? "script" : "cluster";
  }

  #available({ initial, perSecond }: Budget): number {
    return initial + (perSecond * (this.#cluster.kernel.now - this.#start.time)) / SECOND;
  }

  #chargedEvents(): number {
    const { kernel, machines } = this.#cluster;
    return kernel.executed - machines.users.requests * EVENTS_PER_USER_REQUEST;
  }
}

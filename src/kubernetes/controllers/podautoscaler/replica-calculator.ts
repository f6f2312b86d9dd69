/**
 * Computes the replica count for a metric from pod usage
 * (`pkg/controller/podautoscaler/{replica_calculator,metrics/utilization}.go`). Pure. Amounts are in milli-units of
 * cores or bytes.
 */
import type { ScalingFormula } from "../../../shared/contracts/autoscaling";
import { err, ok, type Result } from "../../../shared/result";
import { podCondition } from "../../api/objects/meta";
import { hasPodLevelRequests, specRequests } from "../../api/objects/pod-requests";
import { milliValue } from "../../api/notation/quantity";
import { parseTime } from "../../../shared/time/time";
import type { Container, Pod } from "../../api/types";
import { MINUTE, SECOND, type Micros } from "../../../machine/kernel/time";

/** `--horizontal-pod-autoscaler-cpu-initialization-period`, `…-initial-readiness-delay`. */
const CPU_INITIALIZATION: Micros = 5 * MINUTE;
const READINESS_DELAY: Micros = 30 * SECOND;

/** One pod's usage of a resource. */
export interface PodUse {
  readonly milli: number;
  readonly at: Micros;
  readonly window: Micros;
}

/** The target: a percentage of requests, or an average value per pod. */
export type Goal = { readonly utilization: number } | { readonly averageMilli: number };

export interface CalculatorInput {
  readonly replicas: number;
  readonly resource: string;
  /** "" for all containers of a pod. */
  readonly container: string;
  readonly goal: Goal;
  readonly tolerance: Tolerance;
  readonly pods: readonly Pod[];
  /** By pod. */
  readonly uses: ReadonlyMap<string, PodUse>;
  readonly now: Micros;
}

/** The deviation from the target that causes no scaling. */
export interface Tolerance {
  readonly up: number;
  readonly down: number;
}

export interface Proposal {
  readonly replicas: number;
  /** A percentage of requests; undefined for average value targets. */
  readonly utilization: number | undefined;
  readonly averageMilli: number;
  /** Set if `replicas` is its result. */
  readonly formula?: ScalingFormula;
}

interface Groups {
  readonly ready: number;
  readonly unready: readonly string[];
  readonly missing: readonly string[];
  readonly ignored: readonly string[];
}

/** Computes the proposed replica count, or returns an error. */
export function calculate(input: CalculatorInput): Result<Proposal, string> {
  const { pods, goal, replicas, tolerance } = input;
  if (pods.length === 0) return err("no pods returned by selector while calculating replica count");
  const groups = groupPods(input);
  const uses = new Map([...input.uses].map(([name, { milli }]) => [name, milli]));
  for (const name of [...groups.ignored, ...groups.unready]) uses.delete(name);
  if (uses.size === 0) return err("did not receive metrics for targeted pods (pods might be unready)");
  const requests = "utilization" in goal ? requestsOf(input) : ok(new Map<string, number>());
  if (!requests.ok) return requests;
  const ratioOf = (): number => ratio(uses, requests.value, goal);
  const now = ratioOf();
  const measured = { utilization: utilizationOf(uses, requests.value, goal), averageMilli: average(uses) };
  const propose = (n: number): Result<Proposal, string> => ok({ replicas: n, ...measured });
  const proposeFor = (count: number): Result<Proposal, string> => {
    const usage = utilizationOf(uses, requests.value, goal) ?? 0;
    const formula = "utilization" in goal && {
      formula: [count, usage, goal.utilization, count > groups.ready] as const,
    };
    return ok({ replicas: Math.ceil(ratioOf() * count), ...measured, ...formula });
  };
  const withUnready = groups.unready.length > 0 && now > 1;
  if (!withUnready && groups.missing.length === 0) {
    return isWithin(tolerance, now) ? propose(replicas) : proposeFor(groups.ready);
  }
  if (groups.missing.length > 0 && now !== 1) {
    for (const name of groups.missing)
      uses.set(name, now < 1 ? assumed(requests.value.get(name) ?? 0, goal) : 0);
  }
  if (withUnready) for (const name of groups.unready) uses.set(name, 0);
  const then = ratioOf();
  if (isWithin(tolerance, then) || (now < 1 && then > 1) || (now > 1 && then < 1)) return propose(replicas);
  const wanted = Math.ceil(then * uses.size);
  return (then < 1 && wanted > replicas) || (then > 1 && wanted < replicas)
    ? propose(replicas)
    : proposeFor(uses.size);
}

export function isWithin({ up, down }: Tolerance, r: number): boolean {
  return r >= 1 - down && r <= 1 + up;
}

/** On scale-down, a pod without metrics is assumed to use its full request or the target. */
function assumed(request: number, goal: Goal): number {
  if ("averageMilli" in goal) return goal.averageMilli;
  return Math.floor((request * Math.max(100, goal.utilization)) / 100);
}

function sum(values: Iterable<number>): number {
  let total = 0;
  for (const value of values) total += value;
  return total;
}

function average(uses: ReadonlyMap<string, number>): number {
  return Math.floor(sum(uses.values()) / uses.size);
}

function ratio(uses: ReadonlyMap<string, number>, requests: ReadonlyMap<string, number>, goal: Goal): number {
  if ("averageMilli" in goal) return average(uses) / goal.averageMilli;
  return (utilizationOf(uses, requests, goal) ?? 0) / goal.utilization;
}

/** Usage as an integer percentage of requests. */
function utilizationOf(
  uses: ReadonlyMap<string, number>,
  requests: ReadonlyMap<string, number>,
  goal: Goal,
): number | undefined {
  if ("averageMilli" in goal) return undefined;
  // Ignore metrics of unrelated pods.
  const own = [...uses].filter(([name]) => requests.has(name));
  const requested = sum(own.map(([name]) => requests.get(name) ?? 0));
  return requested === 0 ? 0 : Math.floor((sum(own.map(([, milli]) => milli)) * 100) / requested);
}

function requestsOf({ pods, resource, container }: CalculatorInput): Result<Map<string, number>, string> {
  const requests = new Map<string, number>();
  for (const pod of pods) {
    if (container === "" && hasPodLevelRequests(pod.spec)) {
      const { cpuMilli, memoryBytes } = specRequests(pod.spec);
      const request = resource === "cpu" ? cpuMilli : resource === "memory" ? memoryBytes * 1000 : 0;
      if (request === 0) return err(`missing pod-level request for ${resource} in Pod ${pod.metadata.name}`);
      requests.set(pod.metadata.name, request);
      continue;
    }
    let total = 0;
    for (const c of countedContainers(pod)) {
      if (container !== "" && c.name !== container) continue;
      const request = c.resources?.requests?.[resource];
      if (request === undefined) {
        return err(`missing request for ${resource} in container ${c.name} of Pod ${pod.metadata.name}`);
      }
      total += milliValue(request);
    }
    requests.set(pod.metadata.name, total);
  }
  return ok(requests);
}

/** Returns the regular and sidecar containers. */
function countedContainers({ spec }: Pod): readonly Container[] {
  const sidecars = (spec.initContainers ?? []).filter(
    (c) => (c as Container & { restartPolicy?: string }).restartPolicy === "Always",
  );
  return [...spec.containers, ...sidecars];
}

function groupPods({ pods, uses, resource, now }: CalculatorInput): Groups {
  const unready: string[] = [];
  const missing: string[] = [];
  const ignored: string[] = [];
  let ready = 0;
  for (const pod of pods) {
    const { name, deletionTimestamp } = pod.metadata;
    const use = uses.get(name);
    if (deletionTimestamp !== undefined || pod.status.phase === "Failed") ignored.push(name);
    else if (pod.status.phase === "Pending") unready.push(name);
    else if (use === undefined) missing.push(name);
    else if (resource === "cpu" && isUnready(pod, use, now)) unready.push(name);
    else ready++;
  }
  return { ready, unready, missing, ignored };
}

/** Whether the CPU sample was taken while the pod was starting or unready. */
function isUnready(pod: Pod, use: PodUse, now: Micros): boolean {
  const condition = podCondition(pod, "Ready");
  const { startTime } = pod.status;
  if (condition === undefined || startTime === undefined) return true;
  const started = parseTime(startTime);
  const changed = parseTime(condition.lastTransitionTime ?? startTime);
  const isFalse = condition.status === "False";
  if (started + CPU_INITIALIZATION > now) return isFalse || use.at < changed + use.window;
  return isFalse && started + READINESS_DELAY > changed;
}

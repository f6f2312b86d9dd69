import { MINUTE, MS, SECOND } from "../../machine/kernel/time";

/** Scheduler defaults (upstream `pkg/scheduler/apis/config/v1/defaults.go`, `pkg/scheduler/backend/queue`). */

/** The bounds of a pod's exponential backoff. */
export const INITIAL_BACKOFF = 1 * SECOND;
export const MAX_BACKOFF = 10 * SECOND;
/** How often pods whose back-off is over enter the active queue; back-offs end at multiples of this. */
export const BACKOFF_FLUSH_PERIOD = 1 * SECOND;
/** How often unschedulable pods are flushed, and how long they wait before a retry without an event. */
export const UNSCHEDULABLE_FLUSH_PERIOD = 30 * SECOND;
export const UNSCHEDULABLE_TIMEOUT = 5 * MINUTE;
/** The simulated cycle duration, roughly upstream's for a few dozen nodes. */
export const CYCLE_TIME = 1 * MS;

/** Never stop a search before this many feasible nodes. */
export const MIN_FEASIBLE_NODES = 100;
export const MIN_FEASIBLE_PERCENTAGE = 5;
/** The minimum number and percentage of preemption candidates. */
export const MIN_PREEMPTION_CANDIDATES = 100;
export const MIN_PREEMPTION_PERCENTAGE = 10;

/** Client rate limits. */
export const CLIENT_QPS = 50;
export const CLIENT_BURST = 100;

export const SCHEDULER_NAME = "default-scheduler";
/** Decisions that are kept for views. */
export const DECISIONS_KEPT = 64;
/** Above this many nodes, a decision records only the best ones and a count per rejection reason. */
export const MAX_DETAILED_NODES = 50;

/**
 * The number of feasible nodes after which filtering stops. Below 100 nodes, all are checked. Otherwise it is 50% minus
 * one point per 125 nodes, but at least 5% and 100 nodes.
 */
export function feasibleNodesToFind(nodes: number): number {
  if (nodes < MIN_FEASIBLE_NODES) return nodes;
  const percentage = Math.max(MIN_FEASIBLE_PERCENTAGE, 50 - Math.floor(nodes / 125));
  return Math.max(MIN_FEASIBLE_NODES, Math.floor((nodes * percentage) / 100));
}

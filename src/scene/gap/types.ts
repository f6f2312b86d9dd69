/** Desired, believed and actual copies over time. All times are virtual microseconds. */

/** What a pod waits for. Of several in one workload, the first in this list is told. */
export const WAITS = [
  "unschedulable",
  "image",
  "backOff",
  "config",
  "toleration",
  "node",
  "scheduler",
  "start",
  "probe",
  "termination",
] as const;

export interface Wait {
  readonly key: (typeof WAITS)[number];
  /** Of a toleration. */
  readonly seconds?: number;
}

/** The ledger's three numbers, from an instant on until the next point. */
export interface GapPoint {
  readonly at: number;
  readonly desired: number;
  readonly believed: number;
  readonly actual: number;
  readonly wait: Wait | undefined;
}

/** How a workload came to be as desired. */
export interface Convergence {
  readonly took: number;
  /** For so long more copies were believed in than answered. */
  readonly unnoticed: number;
  /** Copies were lost, and as many as before are back. */
  readonly isAgain: boolean;
}

/** A gap has closed. */
export interface Closing {
  /** Grows by one with each. */
  readonly number: number;
  readonly workload: string;
  readonly at: number;
  /** The newest fact by then. */
  readonly fact: number;
  readonly want: number;
  readonly isFewer: boolean;
  readonly gap: Convergence;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Requests of users that were sent close to each other, by their numbers among all. */
export interface RequestRun {
  from: number;
  to: number;
  readonly first: number;
  last: number;
  count: number;
}

export interface Series {
  readonly points: GapPoint[];
  /** Uids of the pods that it had, and their machines. */
  readonly about: Set<string>;
  /** By host: when a replica there last stopped answering, or waited for its node. */
  readonly disruptedAt: Map<string, number>;
  /** Older points were dropped. */
  isCut?: true;
}

/** All that is kept of a run. It does not hold on to its cluster. */
export interface GapLog {
  /** By the id of the ledger's row. */
  readonly series: Map<string, Series>;
  readonly closings: Closing[];
  readonly asked: RequestRun[];
  readonly failed: RequestRun[];
}

export interface GapQuery {
  /** The instant that is looked at; default: now. */
  readonly at?: number | undefined;
  /** Default: the opening of the stage. */
  readonly from?: number | undefined;
  /** If a gap is open at `from`, the chart begins where that opened. */
  readonly fromRest?: boolean;
  /** Faults on machines, oldest first. If the one at `from` cost no replica, the chart begins at the one that did. */
  readonly faults?: readonly { readonly at: number; readonly host: string }[];
  /** The chart reaches at least so far, though nothing changes any more. */
  readonly until?: number | undefined;
  /** Workloads or pods: the first that is known is drawn. */
  readonly chosen?: readonly string[];
  /** The same of what is told; here the system's workloads do not count. */
  readonly told?: readonly string[];
  /** Another branch, to lie on the same chart. */
  readonly other?: number | undefined;
}

/** A time in which the three numbers differ for one reason. */
export interface Stretch extends Span {
  readonly key: Wait["key"] | "unnoticed" | "missing" | "surplus";
  readonly seconds: number;
  /** The lowest and the highest of the numbers where it lasted longest. */
  readonly low: number;
  readonly high: number;
}

export interface Outage extends Span {
  readonly failed: number;
  readonly total: number;
}

/** One future on the chart. */
export interface Curve {
  readonly points: readonly GapPoint[];
  /** For a table: changes of the numbers alone. */
  readonly rows: readonly GapPoint[];
  /** How many rows there were before any folding. */
  readonly changes: number;
  readonly isFolded: boolean;
  readonly end: number;
  /** At the instant that is looked at. */
  readonly current: GapPoint;
  readonly asked: readonly Span[];
  readonly outages: readonly Outage[];
}

export interface GapView extends Span {
  /** "" in a cluster without any. */
  readonly workload: string;
  readonly workloads: readonly string[];
  /** The instant that is looked at, and the cluster's. */
  readonly time: number;
  readonly now: number;
  /** Where times are counted from; the chart begins a little earlier. */
  readonly origin: number;
  /** What lies before `from` was asked for, and is forgotten. */
  readonly isCut: boolean;
  readonly curve: Curve;
  readonly other: Curve | undefined;
  readonly stretches: readonly Stretch[];
  /** What a sentence may be about to be a mark: the workload, its pods, their machines. */
  readonly about: readonly string[];
  /** Machines on which it has lost a replica since `origin`. */
  readonly disruptedHosts: readonly string[];
}

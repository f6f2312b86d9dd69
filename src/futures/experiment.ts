/** Data types of an experiment: one history, several scenarios, and the result of each. */
import type { Command, HistoryEntry } from "../sim/cluster/commands";
import type { TwinFault } from "../scene/twin-faults";
import type { Reason } from "../scene/why/reasons";

/** Replaced by a unique ID when the command is applied. */
export const UNNAMED = "what-if";

/** In microseconds. */
export const LENGTH = 600e6;

/** Workload settings that an experiment can vary, by API field name, in display order. */
export const KNOBS = [
  "replicas",
  "tolerationSeconds",
  "maxUnavailable",
  "minAvailable",
  "periodSeconds",
  "terminationGracePeriodSeconds",
  "averageUtilization",
] as const;
export type Knob = (typeof KNOBS)[number];

/** Knobs that affect how long requests fail, rather than the replica count. */
export const ABOUT_ANSWERS: ReadonlySet<Knob> = new Set(["periodSeconds", "averageUtilization"]);

/** `value` is in the API's unit, and in percent for `maxUnavailable`. */
export interface Setting {
  readonly knob: Knob;
  readonly workload: string;
  readonly value: number;
}

/** A fault to inject into a workload. */
export type Fate =
  /** The machine with most of its pods loses power. */
  | "lost"
  /** A rollout replaces all its pods. */
  | "renewed"
  /** All its machines are drained at once, and as many new ones are added. */
  | "replaced"
  /** One of its pods keeps running but stops responding. */
  | "hung"
  /** Its traffic keeps rising. */
  | "rushed";

/** Describes a scenario for labels and reports. */
export type What =
  /** The hosts lose power or freeze. */
  | { readonly key: "lose"; readonly hosts: readonly string[]; readonly zone?: string }
  | { readonly key: "drain"; readonly host: string }
  | { readonly key: "fill-disk"; readonly host: string }
  | { readonly key: "lose-pod"; readonly workload: string; readonly pod: string }
  /** Replaces all pods, as `kubectl rollout restart` does. */
  | { readonly key: "restart"; readonly workload: string }
  /** A free-text description. */
  | { readonly key: "told"; readonly text: string }
  /** Without a value, the setting is unchanged. */
  | ({ readonly key: "set"; readonly value?: number; readonly fate: Fate } & Omit<Setting, "value">);

/** A sequence of steps applied after replaying the shared history. */
export interface Variation {
  /** Unique within an experiment, such as `lose worker-1`. */
  readonly id: string;
  readonly what: What;
  /** The workloads to evaluate. Defaults to all non-system workloads. */
  readonly only?: readonly string[];
  /** Marks the baseline, which changes no setting. */
  readonly isNow?: true;
  /** A setting that is applied and allowed to settle before the scenario starts. */
  readonly first?: Setting;
  /** Overrides the default duration (µs). */
  readonly length?: number;
  /** The steps in order, each with its offset from the scenario's start (µs). */
  readonly steps: readonly Step[];
}

export type Step = { readonly after: number } & (
  | { readonly command: Command }
  | { readonly befalls: string; readonly fate: Fate }
);

/** A workload's availability to clients, from best to worst. Based on actual state, not reported status. */
export const FARES = ["declared", "fewer", "failing", "gone"] as const;
export type Fare = (typeof FARES)[number];

/** The availability starting at `from` (µs since the scenario began). */
export interface Stretch {
  readonly from: number;
  readonly fare: Fare;
}

/** Elapsed time (µs) and availability timeline of a running scenario. */
export interface Progress {
  readonly lived: number;
  readonly strip: readonly Stretch[];
}

/** Workload IDs such as `Deployment/default/web`, worst affected first. */
export interface Named {
  readonly names: readonly string[];
}

/** The possible headline results of a scenario. Times are in µs. */
export interface Findings {
  /** `after` is the time since the scenario began. */
  readonly "gone-for-good": Named & { readonly after: number };
  readonly gone: Named & { readonly time: number };
  /** One in `every` requests fails for `time`. `after` is set if they still fail that long after the start. */
  readonly fails: Named & { readonly time: number; readonly every: number; readonly after?: number };
  readonly "short-for-good": Named & { readonly missing: number; readonly after: number };
  readonly short: Named & { readonly missing: number; readonly time: number };
  /** A drain did not finish. */
  readonly stuck: object;
  /** kubectl refused to start the drain. */
  readonly refused: object;
  /** A rollout stalled. */
  readonly halted: object;
  /** The cluster could not be changed. `time` is undefined if it never recovered. */
  readonly frozen: { readonly time?: number };
  /** The twin does not work well enough to evaluate. */
  readonly "no-verdict": object;
  /** The setting or the fault did not take effect. The first ground is the reason. */
  readonly "not-run": object;
  readonly nothing: object;
}

/** Explanations and additional notes for a finding. */
export interface Grounds {
  /** The workload has a single replica. */
  readonly "one-copy": object;
  /** All replicas ran on the lost machines. */
  readonly together: { readonly copies: number };
  /** All replicas stopped before a new one was ready. */
  readonly "ended-first": { readonly copies: number };
  /** A rollout is still progressing after `length`. */
  readonly "rolls-on": { readonly length: number };
  /** A drain is still progressing, because pods terminate slowly. */
  readonly "drains-on": { readonly length: number };
  /** A bare pod, which no controller replaces. */
  readonly unkept: object;
  /** The pods' controller is absent, so they are not replaced. */
  readonly unled: object;
  /** Other workloads are degraded too. */
  readonly others: { readonly count: number };
  /** System workloads are unavailable. `time` is undefined if they never recovered. */
  readonly helpers: Named & { readonly time?: number };
  /** One in `every` requests fails for `time`. */
  readonly fails: { readonly time: number; readonly every: number };
  /** Initial and peak replica counts. */
  readonly grown: { readonly from: number; readonly to: number };
  /** Time until all replicas were back; undefined if that did not happen within `length`. */
  readonly back: { readonly time?: number; readonly length: number };
  /** The lost machine ran only pods that run on every machine. */
  readonly everywhere: object;
  /** A master is lost, but the others keep quorum. */
  readonly "other-masters": object;
  /** The blocker, as diagnosed by "Why". */
  readonly why: { readonly reason: Reason };
  /** The cluster could not be changed meanwhile. `time` is undefined if it never recovered. */
  readonly frozen: { readonly time?: number };
  /** A twin's scheduler or controllers never acquired leadership. */
  readonly "no-leader": object;
  /** These workloads had ready pods in the dump that do not work in the twin. */
  readonly "not-started": Named;
  /** These workloads were already down when the scenario began. */
  readonly "was-down": Named;
  /** The API, kubectl or the simulation rejected a command, with this message. */
  readonly "command-failed": { readonly text: string };
  readonly "no-response": object;
  /** There was no working pod or other object to apply the fault to. */
  readonly "no-target": object;
  /** The fault was in effect before the scenario began. */
  readonly "already-so": object;
  readonly paused: object;
  readonly "on-delete": object;
  /** A StatefulSet's partition keeps some or all of its pods from being replaced. */
  readonly partition: { readonly partition: number };
  readonly "none-replaced": object;
  /** No pod was replaced after a change to the pod template. */
  readonly "not-applied": object;
  /** A controller overwrote the number of replicas that the scenario had set. */
  readonly rescaled: { readonly replicas: number };
  readonly "not-cordoned": object;
  /** These nodes were cordoned before the rollout. */
  readonly cordoned: { readonly hosts: readonly string[] };
  /** kubectl's error message. */
  readonly said: { readonly text: string };
}

type Told<T> = { readonly [K in keyof T]: { readonly key: K; readonly values: T[K] } }[keyof T];
export type Finding = Told<Findings>;
export type Ground = Told<Grounds>;

export interface Future {
  readonly id: string;
  /** Start offset from the end of the shared history (µs). A setting may have been applied in between. */
  readonly begins: number;
  /** Duration (µs). */
  readonly length: number;
  /** The time at which the cluster was stable and the run stopped early. */
  readonly restsFrom?: number;
  /** Timeline of the worst availability among non-system workloads, from 0. Empty without a verdict. */
  readonly strip: readonly Stretch[];
  readonly finding: Finding;
  readonly grounds: readonly Ground[];
  /** Failures of a twin's self-check, if any. */
  readonly faults?: readonly TwinFault[];
  /** Set if a drain was refused, or a drain or rollout did not finish, regardless of the finding. */
  readonly undone?: true;
  /** Minimum number of serving replicas, for each workload that fell below its desired count. */
  readonly least: Readonly<Record<string, number>>;
  /** The individual verdict for each of those workloads. */
  readonly byWorkload?: Readonly<Record<string, Pick<Future, "finding" | "grounds">>>;
  /** If `undone` is set: the blocking workloads, with reasons. */
  readonly blockers?: Readonly<Record<string, readonly Ground[]>>;
  /** The time of the worst availability (µs since the start). */
  readonly worstAt: number;
  /** The run's full history, including the shared part. Replaying it reproduces the result. */
  readonly entries: readonly HistoryEntry[];
  /** The run's final hash. */
  readonly hash: string;
}

/** Data types of an experiment: one history, several scenarios, and the result of each. */
import type { Command, HistoryEntry } from "../../cluster/commands";
import type { TwinFault } from "../../scene/twin-faults";
import type { Reason } from "../../scene/why/reasons";

/** Replaced by a unique ID when the command is applied. */
export const PLACEHOLDER_COMMAND_ID = "what-if";

/** The default duration of a scenario, in microseconds. */
export const DEFAULT_SCENARIO_DURATION = 600e6;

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
export const REQUEST_FAILURE_KNOBS: ReadonlySet<Knob> = new Set(["periodSeconds", "averageUtilization"]);

/** `value` is in the API's unit, and in percent for `maxUnavailable`. */
export interface KnobSetting {
  readonly knob: Knob;
  readonly workload: string;
  readonly value: number;
}

/** A fault to inject into a workload. */
export type WorkloadFault =
  /** The machine with most of the workload's pods loses power. */
  | "lost"
  /** A rollout replaces all of the workload's pods. */
  | "renewed"
  /** All nodes that run the workload are drained at once, and the same number of nodes is added. */
  | "replaced"
  /** One pod keeps running but stops responding. */
  | "hung"
  /** Traffic to the workload keeps rising. */
  | "rushed";

/** Describes a scenario for labels and reports. */
export type ScenarioDescription =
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
  | ({ readonly key: "set"; readonly value?: number; readonly fate: WorkloadFault } & Omit<
      KnobSetting,
      "value"
    >);

/** A sequence of steps applied after replaying the shared history. */
export interface Scenario {
  /** Unique within an experiment, such as `lose worker-1`. */
  readonly id: string;
  readonly what: ScenarioDescription;
  /** The workloads to evaluate. Defaults to all non-system workloads. */
  readonly only?: readonly string[];
  /** Marks the baseline, which changes no setting. */
  readonly isNow?: true;
  /** A setting that is applied and allowed to settle before the scenario starts. */
  readonly first?: KnobSetting;
  /** Overrides the default duration (µs). */
  readonly length?: number;
  /** The steps in order, each with its offset from the scenario's start (µs). */
  readonly steps: readonly ScenarioStep[];
}

export type ScenarioStep = { readonly after: number } & (
  | { readonly command: Command }
  | { readonly befalls: string; readonly fate: WorkloadFault }
);

/** A workload's availability to clients, from best to worst. Based on actual state, not reported status. */
export const AVAILABILITY_LEVELS = ["declared", "fewer", "failing", "gone"] as const;
export type Availability = (typeof AVAILABILITY_LEVELS)[number];

/** The availability starting at `from` (µs since the scenario began). */
export interface AvailabilitySpan {
  readonly from: number;
  readonly fare: Availability;
}

/** Elapsed time (µs) and availability timeline of a running scenario. */
export interface ScenarioProgress {
  readonly lived: number;
  readonly strip: readonly AvailabilitySpan[];
}

/** Workload IDs such as `Deployment/default/web`, worst affected first. */
export interface AffectedWorkloads {
  readonly names: readonly string[];
}

/** The possible headline results of a scenario. Times are in µs. */
export interface Findings {
  /** `after` is the time since the scenario began. */
  readonly "gone-for-good": AffectedWorkloads & { readonly after: number };
  readonly gone: AffectedWorkloads & { readonly time: number };
  /** One in `every` requests fails for `time`. `after` is set if they still fail that long after the start. */
  readonly fails: AffectedWorkloads & {
    readonly time: number;
    readonly every: number;
    readonly after?: number;
  };
  readonly "short-for-good": AffectedWorkloads & { readonly missing: number; readonly after: number };
  readonly short: AffectedWorkloads & { readonly missing: number; readonly time: number };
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
  /** The setting or the fault did not take effect. `grounds[0]` gives the reason. */
  readonly "not-run": object;
  readonly nothing: object;
}

/** Explanations and additional notes for a finding. */
export interface FindingReasons {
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
  readonly helpers: AffectedWorkloads & { readonly time?: number };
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
  readonly "not-started": AffectedWorkloads;
  /** These workloads were already down when the scenario began. */
  readonly "was-down": AffectedWorkloads;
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

type KeyedValues<T> = { readonly [K in keyof T]: { readonly key: K; readonly values: T[K] } }[keyof T];
export type Finding = KeyedValues<Findings>;
export type FindingReason = KeyedValues<FindingReasons>;

export interface ScenarioResult {
  readonly id: string;
  /** Start offset from the end of the shared history (µs). A setting may have been applied in between. */
  readonly begins: number;
  /** Duration (µs). */
  readonly length: number;
  /** The time at which the cluster was stable and the run stopped early. */
  readonly restsFrom?: number;
  /** Timeline of the worst availability among non-system workloads, from 0. Empty without a verdict. */
  readonly strip: readonly AvailabilitySpan[];
  readonly finding: Finding;
  readonly grounds: readonly FindingReason[];
  /** Failures of a twin's self-check, if any. */
  readonly faults?: readonly TwinFault[];
  /** Set if a drain was refused, or a drain or rollout did not finish, regardless of the finding. */
  readonly undone?: true;
  /** Minimum number of serving replicas, for each workload that fell below its desired count. */
  readonly least: Readonly<Record<string, number>>;
  /** The individual verdict for each workload in `least`. */
  readonly byWorkload?: Readonly<Record<string, Pick<ScenarioResult, "finding" | "grounds">>>;
  /** If `undone` is set: the blocking workloads, with reasons. */
  readonly blockers?: Readonly<Record<string, readonly FindingReason[]>>;
  /** The time of the worst availability (µs since the start). */
  readonly worstAt: number;
  /** The run's full history, including the shared part. Replaying it reproduces the result. */
  readonly entries: readonly HistoryEntry[];
  /** The run's final hash. */
  readonly hash: string;
}

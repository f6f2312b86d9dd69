/** An experiment, as data: one past, several things that may happen next, and what came of each. */
import type { Command, HistoryEntry } from "../sim/cluster/commands";
import type { TwinFault } from "../scene/twin-faults";
import type { Reason } from "../scene/why/reasons";

/** The id of a command that nobody has carried out yet: each gets one of its own then. */
export const UNNAMED = "what-if";

/** How long a future is lived, unless somebody asks for more (µs). */
export const LENGTH = 600e6;

/** Numbers of a workload that can be asked: as the API calls them, in the order in which they are offered. */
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

/** They decide how long people get no answer, rather than how many copies there are. */
export const ABOUT_ANSWERS: ReadonlySet<Knob> = new Set(["periodSeconds", "averageUtilization"]);

/** `value`: as the API has it; of `maxUnavailable` in percent. */
export interface Setting {
  readonly knob: Knob;
  readonly workload: string;
  readonly value: number;
}

/** What may befall a workload. */
export type Fate =
  /** The machine that has most of it loses its power. */
  | "lost"
  /** All its pods are renewed. */
  | "renewed"
  /** All its machines are emptied at once, and as many others come. */
  | "replaced"
  /** The program in one of its pods runs on, and answers nobody any more. */
  | "hung"
  /** More and more people ask it. */
  | "rushed";

/** What happens in a future, for those who put it into words. */
export type What =
  /** They lose their power, or freeze. */
  | { readonly key: "lose"; readonly hosts: readonly string[]; readonly zone?: string }
  | { readonly key: "drain"; readonly host: string }
  | { readonly key: "fill-disk"; readonly host: string }
  | { readonly key: "lose-pod"; readonly workload: string; readonly pod: string }
  /** All its pods are renewed, as `kubectl rollout restart` does. */
  | { readonly key: "restart"; readonly workload: string }
  /** As somebody says it. */
  | { readonly key: "told"; readonly text: string }
  /** Without a value it stays as it is now. */
  | ({ readonly key: "set"; readonly value?: number; readonly fate: Fate } & Omit<Setting, "value">);

/** One future: the same past, and then something else. */
export interface Variation {
  /** Names it among its like, as `lose worker-1`. */
  readonly id: string;
  readonly what: What;
  /** Workloads that count; where it is not said, all but the cluster's own. */
  readonly only?: readonly string[];
  /** Nothing is set in it. */
  readonly isNow?: true;
  /** Is so when the future begins: it is set before, and has had its time. */
  readonly first?: Setting;
  /** How long it is lived (µs), if not as long as others. */
  readonly length?: number;
  /** What is done, so long after the future has begun (µs), in this order. */
  readonly steps: readonly Step[];
}

export type Step = { readonly after: number } & (
  | { readonly command: Command }
  | { readonly befalls: string; readonly fate: Fate }
);

/** How people fare who ask a workload, from best to worst. What really runs decides, not what the cluster believes. */
export const FARES = ["declared", "fewer", "failing", "gone"] as const;
export type Fare = (typeof FARES)[number];

/** From then on (µs since the future began) it is so. */
export interface Stretch {
  readonly from: number;
  readonly fare: Fare;
}

/** A future that is still being lived: for how long it has been (µs), and its strip until then. */
export interface Progress {
  readonly lived: number;
  readonly strip: readonly Stretch[];
}

/** Some workloads by their ids, as `Deployment/default/web`; those that fare worst first. */
export interface Named {
  readonly names: readonly string[];
}

/** The one thing to say of a future. Times in µs. */
export interface Findings {
  /** `after`: so long after the future began. */
  readonly "gone-for-good": Named & { readonly after: number };
  readonly gone: Named & { readonly time: number };
  /** For so long some requests fail, one in `every`; `after`: they still do so long after the future began. */
  readonly fails: Named & { readonly time: number; readonly every: number; readonly after?: number };
  readonly "short-for-good": Named & { readonly missing: number; readonly after: number };
  readonly short: Named & { readonly missing: number; readonly time: number };
  /** A drain has not ended. */
  readonly stuck: object;
  /** kubectl did not even begin to drain. */
  readonly refused: object;
  /** A rollout has come to a halt before its end. */
  readonly halted: object;
  /** Nobody could change anything; `time` is undefined where that stays so. */
  readonly frozen: { readonly time?: number };
  /** A twin does not work well enough to tell. */
  readonly "no-verdict": object;
  /** The setting or the fault did not take effect. The first ground is the reason. */
  readonly "not-run": object;
  readonly nothing: object;
}

/** Why that is so, and what else there is to say. */
export interface Grounds {
  /** There is only one copy of it. */
  readonly "one-copy": object;
  /** All copies were on what was lost. */
  readonly together: { readonly copies: number };
  /** All copies ended before a new one worked. */
  readonly "ended-first": { readonly copies: number };
  /** A rollout has not ended after so long, and goes on. */
  readonly "rolls-on": { readonly length: number };
  /** The same of a drain: pods take long to end. */
  readonly "drains-on": { readonly length: number };
  /** It is a pod of its own: nobody replaces it. */
  readonly unkept: object;
  /** Something led its pods that is not here: nobody replaces them. */
  readonly unled: object;
  /** Others are not as declared either. */
  readonly others: { readonly count: number };
  /** Nobody answers for helpers of the cluster itself; `time` is undefined where that stays so. */
  readonly helpers: Named & { readonly time?: number };
  /** For so long some requests fail, one in `every`. */
  readonly fails: { readonly time: number; readonly every: number };
  /** It had so many copies at first, and so many at most. */
  readonly grown: { readonly from: number; readonly to: number };
  /** It has all its copies again after so long; `time` is undefined where it has not after `length`. */
  readonly back: { readonly time?: number; readonly length: number };
  /** What ran there runs on every machine. */
  readonly everywhere: object;
  /** A master is lost, and the others are a majority. */
  readonly "other-masters": object;
  /** What stands in its way, as "Why" says it. */
  readonly why: { readonly reason: Reason };
  /** Nobody can change anything meanwhile; `time` is undefined where that stays so. */
  readonly frozen: { readonly time?: number };
  /** A twin's scheduler or controllers never led. */
  readonly "no-leader": object;
  /** Pods of these were ready in the dump, and do not work in its twin. */
  readonly "not-started": Named;
  /** No copy of these worked when the future began. */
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
  /** In kubectl's words. */
  readonly said: { readonly text: string };
}

type Told<T> = { readonly [K in keyof T]: { readonly key: K; readonly values: T[K] } }[keyof T];
export type Finding = Told<Findings>;
export type Ground = Told<Grounds>;

/** What came of a variation. */
export interface Future {
  readonly id: string;
  /** When it began, after the past had ended (µs): something may have been set before. */
  readonly begins: number;
  /** How long it is (µs). */
  readonly length: number;
  /** From then on all was at rest, so the remainder was not lived. */
  readonly restsFrom?: number;
  /** From 0 on, the worst that holds for any workload but the cluster's own. Empty without a verdict. */
  readonly strip: readonly Stretch[];
  readonly finding: Finding;
  readonly grounds: readonly Ground[];
  /** What failed a twin's self-check, if anything. */
  readonly faults?: readonly TwinFault[];
  /** A drain was refused, or it or a rollout did not end, whatever else came of it. */
  readonly undone?: true;
  /** The fewest copies of a workload that answered, for those that had fewer than declared. */
  readonly least: Readonly<Record<string, number>>;
  /** What there is to say of each of those alone. */
  readonly byWorkload?: Readonly<Record<string, Pick<Future, "finding" | "grounds">>>;
  /** Where it is `undone`: the workloads that are in the way, and why. */
  readonly blockers?: Readonly<Record<string, readonly Ground[]>>;
  /** When it was worst (µs since it began). */
  readonly worstAt: number;
  /** All that was done in the run, the past included: who lives it again comes to the same. */
  readonly entries: readonly HistoryEntry[];
  /** Of the run at its end. */
  readonly hash: string;
}

/** Findings: one for each workload, kind of scenario and kind of problem. */
import { compareText } from "../../../shared/text/compare";

/** Baselines store these keys. `apply` is the startup, before any fault is injected. */
export const SCENARIO_KINDS = {
  apply: "after it is applied",
  lose: "when a machine fails",
  "lose-zone": "when a zone fails",
  "lose-pod": "when a pod is lost",
  drain: "when a machine is drained",
  restart: "during a rollout restart",
} as const;
export type ScenarioKind = keyof typeof SCENARIO_KINDS;

/** The kinds of findings, most severe first. Baselines store these keys. */
export const FINDING_KINDS = {
  "never-works": "An object does not work",
  "blocks-drain": "A workload's pods cannot be evicted",
  "rollout-hangs": "A workload fails to update its pods",
  "too-few-replicas": "A workload has too few available replicas",
  "not-replaced": "A replica cannot be replaced",
} as const;
export type FindingKind = keyof typeof FINDING_KINDS;

/** The part of a finding that a baseline stores. */
export interface Violation {
  readonly workload: string;
  readonly future: ScenarioKind;
  readonly kind: FindingKind;
  /** The lowest number of working replicas, for findings about replicas. */
  readonly least?: number;
  /** The problem persists at the end of the scenario. */
  readonly endless: boolean;
}

export interface WorkloadFinding extends Violation {
  /** `known`: the finding is in the baseline. `worse`: the baseline has a milder version. */
  readonly status: "new" | "worse" | "known" | "excused";
  /** Titles of the scenarios with this finding, worst first. */
  readonly futures: readonly string[];
  /** Effect and cause in the worst scenario. */
  readonly sentences: readonly string[];
  readonly fix: string;
  /** Paths of the fields that the fix changes, without list indices, the most likely first. */
  readonly fixFields?: readonly string[];
  /** The field that a diagnosis names, with its list indices. */
  readonly fixPath?: string;
  /** Ids of the objects that contain `fixFields`, if the fix is not in the failing object. */
  readonly fixObjects?: readonly string[];
  /** The location of the first of `fixFields`: in `fixObjects`, or else in the object, its budget or autoscaler. */
  readonly fixAt?: { readonly file: string; readonly line?: number };
  /** The file that contains the object's manifest, which starts at `line`. */
  readonly file?: string;
  readonly line?: number;
  /** The session file that shows the finding in the page. */
  readonly session?: string;
}

export const keyOf = ({ workload, future, kind }: Violation): string => `${workload} ${future} ${kind}`;

export const fails = ({ status }: WorkloadFinding): boolean => status === "new" || status === "worse";

const KINDS = Object.keys(FINDING_KINDS);
const SCENARIOS = Object.keys(SCENARIO_KINDS);

/** Sorts permanent problems before temporary ones. */
const bySeverity = (a: Violation, b: Violation): number =>
  Number(b.endless) - Number(a.endless) ||
  KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) ||
  (a.least ?? 0) - (b.least ?? 0) ||
  SCENARIOS.indexOf(a.future) - SCENARIOS.indexOf(b.future) ||
  compareText(a.workload, b.workload);

/** Deduplicates and sorts, worst first. Failing occurrences of a finding take precedence over accepted ones. */
export const mergeFindings = (all: readonly WorkloadFinding[]): readonly WorkloadFinding[] =>
  [...Map.groupBy(all.toSorted(bySeverity), keyOf).values()]
    .map((same) => (same.some(fails) ? same.filter(fails) : same))
    .flatMap((same) =>
      same.slice(0, 1).map((worst) => ({
        ...worst,
        ...(worst.least !== undefined && { least: Math.min(...same.flatMap(({ least }) => least ?? [])) }),
        futures: [...new Set(same.flatMap(({ futures }) => futures))],
      })),
    )
    .sort(bySeverity);

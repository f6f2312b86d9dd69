/** What is wrong with a workload, once for all futures of a kind. */
import { compareText } from "../../shared/compare";
import { groupBy } from "../../shared/group-by";

/** Baselines hold these names. `apply`: nothing has happened yet. */
export const SCENARIO_KINDS = {
  apply: "when it is applied",
  lose: "when a machine is lost",
  "lose-zone": "when a zone is lost",
  "lose-pod": "when a pod is lost",
  drain: "when a machine is drained",
  restart: "when it is rolled out anew",
} as const;
export type ScenarioKind = keyof typeof SCENARIO_KINDS;

/** The worst first. Baselines hold these names. */
export const FINDING_KINDS = {
  "never-works": "An object never works",
  "blocks-drain": "A workload cannot be moved",
  "rollout-hangs": "A workload does not get its new pods",
  "too-few-replicas": "A workload has too few working replicas",
  "not-replaced": "A replica cannot be replaced",
} as const;
export type FindingKind = keyof typeof FINDING_KINDS;

/** As much of a finding as a baseline keeps. */
export interface Violation {
  readonly workload: string;
  readonly future: ScenarioKind;
  readonly kind: FindingKind;
  /** The fewest copies that worked, where it is about copies. */
  readonly least?: number;
  /** It is still so when the future ends. */
  readonly endless: boolean;
}

export interface WorkloadFinding extends Violation {
  /** `known`: the baseline has it; `worse`: it has a milder one. */
  readonly status: "new" | "worse" | "known" | "excused";
  /** In which it was found, the worst first. */
  readonly futures: readonly string[];
  /** What follows in the worst of them, and why. */
  readonly sentences: readonly string[];
  /** What usually mends it. */
  readonly fix: string;
  readonly file?: string;
  readonly line?: number;
  /** Opens in the page. */
  readonly session?: string;
}

export const keyOf = ({ workload, future, kind }: Violation): string => `${workload} ${future} ${kind}`;

export const fails = ({ status }: WorkloadFinding): boolean => status === "new" || status === "worse";

const KINDS = Object.keys(FINDING_KINDS);
const FUTURES = Object.keys(SCENARIO_KINDS);

/** For `sort`: what never ends stands above what passes. */
const bySeverity = (a: Violation, b: Violation): number =>
  Number(b.endless) - Number(a.endless) ||
  KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind) ||
  (a.least ?? 0) - (b.least ?? 0) ||
  FUTURES.indexOf(a.future) - FUTURES.indexOf(b.future) ||
  compareText(a.workload, b.workload);

/** Each once, the worst first. Where some futures of a kind fail and others are accepted, those that fail count. */
export const mergeFindings = (all: readonly WorkloadFinding[]): readonly WorkloadFinding[] =>
  [...groupBy(all.toSorted(bySeverity), keyOf).values()]
    .map((same) => (same.some(fails) ? same.filter(fails) : same))
    .flatMap((same) =>
      same.slice(0, 1).map((worst) => ({
        ...worst,
        ...(worst.least !== undefined && { least: Math.min(...same.flatMap(({ least }) => least ?? [])) }),
        futures: [...new Set(same.flatMap(({ futures }) => futures))],
      })),
    )
    .sort(bySeverity);

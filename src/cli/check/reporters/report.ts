/** The result of a check. `--json` prints it, so its member names are public. */
import type { Assumption } from "../assumptions";
import type { Violation, WorkloadFinding } from "../evaluation/findings";
import type { StartupFailure } from "../evaluation/readiness";
import type { SecretsUsed } from "../secrets/choose";

export interface Report {
  readonly holds: boolean;
  readonly strict: boolean;
  readonly assumptions: readonly Assumption[];
  /** Scenarios that were selected and could not be run. They are not in `futures`. */
  readonly notTried: readonly { readonly what: string; readonly reason: string }[];
  /** The default minimum of working replicas. */
  readonly atLeast: number;
  /** Minimums that differ from the default, by workload. */
  readonly atLeastOf: Readonly<Record<string, number>>;
  /** Names under `at-least` in the settings that fit no workload. */
  readonly unknownNames: readonly string[];
  /** All findings, including accepted ones, deduplicated and sorted by severity. */
  readonly findings: readonly WorkloadFinding[];
  /** `unmatched`: entries that were not found although their scenarios ran. */
  readonly baseline?: {
    readonly file: string;
    readonly isWritten: boolean;
    readonly unmatched: readonly Violation[];
  };
  /** Objects and node labels that were generated because the manifests refer to them. */
  readonly madeUp: readonly string[];
  /** Objects that depend on pods of an operator. `order` names the source of those pods. */
  readonly untried: readonly { readonly id: string; readonly order: string }[];
  /** Objects that were skipped because they select a label that the program would set at run time. */
  readonly unlabelled: readonly string[];
  /** Other adjustments to the cluster or the manifests, as sentences. */
  readonly remarks: readonly string[];
  /** Workloads without a pod. */
  readonly idle: readonly string[];
  /** Failures of the twin's self-check. */
  readonly twinFaults: readonly string[];
  /** Workloads under test that failed the self-check. If there are any, there is no verdict. */
  readonly unjudged: readonly string[];
  /** Workloads of a twin that had no working replica in its dump either. */
  readonly down: readonly string[];
  /** The manifests produce no pod, so no scenario ran. */
  readonly isEmpty: boolean;
  readonly secrets: SecretsUsed;
  readonly troubles: readonly StartupFailure[];
  /** The session file that shows the startup failures. */
  readonly session?: string;
  /** The scenarios that ran, worst first. */
  readonly futures: readonly {
    readonly what: string;
    readonly holds: boolean;
    readonly sentences: readonly string[];
    readonly least: Readonly<Record<string, number>>;
    readonly session?: string;
  }[];
}

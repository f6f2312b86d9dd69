/** Evaluates scenario results against the policy. */
import type {
  Finding,
  ScenarioResult,
  FindingReason,
  Scenario,
  ScenarioDescription,
} from "../../../engine/scenarios/experiment";
import { isReplacementBlocked } from "../../../engine/scenarios/runner/verdict";
import { bySeverity } from "../../../engine/scenarios/rank";
import { findingText, scenarioReasonText } from "../../../app/i18n/scenarios";
import type { StartupFailure } from "./readiness";
import type { Minimum } from "../input/min-replicas";
import { statusIn } from "../input/baseline";
import { fails, type ScenarioKind, type Violation, type WorkloadFinding } from "./findings";
import { fixFor, startupFix } from "./fixes";

/** A repository's requirements. */
export interface Policy {
  readonly minimumOf: (id: string) => Minimum;
  /** "all" accepts every finding, for --write-baseline. */
  readonly baseline: readonly Violation[] | "all";
}

export interface EvaluatedScenario {
  readonly what: string;
  readonly future: ScenarioResult;
  readonly holds: boolean;
  /** The outcome and its reasons. */
  readonly sentences: readonly string[];
  readonly findings: readonly WorkloadFinding[];
}

const statusOf = (violation: Violation, { baseline }: Policy): WorkloadFinding["status"] =>
  baseline === "all" ? "known" : statusIn(baseline, violation);

export function evaluateStartupFailure(failure: StartupFailure, policy: Policy): WorkloadFinding {
  const violation: Violation = { workload: failure.id, future: "apply", kind: "never-works", endless: true };
  return {
    ...violation,
    status: statusOf(violation, policy),
    futures: [],
    sentences: failure.reasons,
    ...startupFix(failure),
  };
}

function kindOf(what: ScenarioDescription): ScenarioKind {
  if (what.key === "drain" || what.key === "restart" || what.key === "lose-pod") return what.key;
  return what.key === "lose" && what.zone !== undefined ? "lose-zone" : "lose";
}

interface ExplainedViolation extends Omit<Violation, "future"> {
  /** Absent if the workload was unaffected, but had too few replicas from the start. */
  readonly finding?: Finding;
  readonly grounds: readonly FindingReason[];
}

function* violationsIn(
  what: ScenarioDescription,
  future: ScenarioResult,
  copies: ReadonlyMap<string, number>,
  policy: Policy,
): Generator<ExplainedViolation> {
  if (future.undone) yield* blocking(what, future);
  for (const [workload, ready] of copies) {
    const least = Math.min(ready, future.least[workload] ?? ready);
    const { copies: needed, isExcused } = policy.minimumOf(workload);
    const own = future.byWorkload?.[workload];
    const base = { workload, least, grounds: [], ...own };
    if (least < (isExcused ? 1 : needed))
      yield {
        ...base,
        kind: "too-few-replicas",
        endless: replicasAtEnd(ready, own?.finding) < Math.max(1, needed),
      };
    // A workload that stays below its minimum is reported only once, above.
    if (own !== undefined && lacksCapacity(own) && replicasAtEnd(ready, own.finding) >= needed)
      yield { ...base, kind: "not-replaced", endless: true };
  }
}

function replicasAtEnd(ready: number, finding: Finding | undefined): number {
  if (finding?.key === "gone-for-good") return 0;
  return finding?.key === "short-for-good" ? ready - finding.values.missing : ready;
}

/** The workload id for failures that no pod causes, such as an unreachable API. */
const CLUSTER = "Cluster/kube-system/control-plane";

function* blocking(what: ScenarioDescription, future: ScenarioResult): Generator<ExplainedViolation> {
  const isRollout = what.key === "restart";
  const key = isRollout ? "halted" : future.finding.key === "refused" ? "refused" : "stuck";
  const blockers = Object.entries(future.blockers ?? {});
  if (blockers.length === 0) blockers.push([CLUSTER, future.grounds]);
  for (const [workload, grounds] of blockers)
    yield {
      workload,
      kind: isRollout ? "rollout-hangs" : "blocks-drain",
      endless: true,
      finding: { key, values: {} },
      grounds,
    };
}

export interface SkippedScenario {
  readonly what: string;
  readonly reason: string;
}

/** Evaluates the scenarios that ran, and lists the others with the reason. */
export function evaluateScenarios(
  variations: readonly Scenario[],
  results: readonly (ScenarioResult | undefined)[],
  copies: ReadonlyMap<string, number>,
  policy: Policy,
  stateful: ReadonlySet<string> = new Set(),
): { readonly evaluated: readonly EvaluatedScenario[]; readonly skipped: readonly SkippedScenario[] } {
  const evaluated: EvaluatedScenario[] = [];
  const skipped: SkippedScenario[] = [];
  for (const [i, variation] of variations.entries()) {
    const [result, what] = [results[i], scenarioTitle(variation.what)];
    if (result === undefined) skipped.push({ what, reason: "The simulation returned no result." });
    else if (result.finding.key === "not-run")
      skipped.push({ what, reason: result.grounds.map(scenarioReasonText).map(asSentence).join(" ") });
    else evaluated.push(evaluateScenario(variation, result, copies, policy, stateful));
  }
  return { evaluated, skipped };
}

function evaluateScenario(
  { what }: Scenario,
  future: ScenarioResult,
  copies: ReadonlyMap<string, number>,
  policy: Policy,
  stateful: ReadonlySet<string>,
): EvaluatedScenario {
  const findings = [...violationsIn(what, future, copies, policy)].map(
    ({ finding, grounds, ...rest }): WorkloadFinding => {
      const violation = { ...rest, future: kindOf(what) };
      const { copies: needed, isExcused } = policy.minimumOf(violation.workload);
      const ready = copies.get(violation.workload) ?? 0;
      const isBelow = violation.kind === "too-few-replicas" && needed > 1;
      return {
        ...violation,
        status: isExcused && violation.least !== undefined ? "excused" : statusOf(violation, policy),
        futures: [scenarioTitle(what)],
        sentences: [
          ...(finding === undefined ? [] : sentencesOf(finding, grounds)),
          ...(isBelow ? [`It requires ${needed} available replicas, but drops to ${violation.least}.`] : []),
        ],
        ...fixFor(violation, grounds, ready > Math.max(1, needed), stateful.has(violation.workload)),
      };
    },
  );
  const below = findings.filter(({ kind }) => kind === "too-few-replicas");
  const fewer = [...Map.groupBy(below, ({ workload }) => policy.minimumOf(workload).copies)].flatMap(
    ([needed, some]) => {
      const names = some.map(({ workload, least }) => `${workload.split("/").at(-1)} (${least})`);
      return needed > 1 ? `Workloads with fewer than ${needed} available replicas: ${names.join(", ")}.` : [];
    },
  );
  const affected = Object.keys(future.least).map((id) => id.slice(id.indexOf("/") + 1));
  return {
    what: scenarioTitle(what),
    future,
    holds: future.finding.key !== "no-verdict" && !findings.some(fails),
    sentences: [
      ...sentencesOf(future.finding, future.grounds),
      ...fewer,
      ...(affected.length > 1 ? [`Affected: ${affected.join(", ")}.`] : []),
    ],
    findings,
  };
}

/** Omits kube-system workloads, which are not under test. */
const sentencesOf = (finding: Finding, grounds: readonly FindingReason[]): readonly string[] =>
  [findingText(finding), ...grounds.filter(({ key }) => key !== "helpers").map(scenarioReasonText)].map(
    asSentence,
  );

/** Identifies a scenario in `--json`, JUnit and file names, so its wording must not change. */
export function scenarioTitle(what: ScenarioDescription): string {
  switch (what.key) {
    case "lose":
      return `without ${what.zone ?? what.hosts.join(", ")}`;
    case "drain":
      return `${what.host} drained`;
    case "fill-disk":
      return `${what.host} with a full disk`;
    case "lose-pod":
      return `${what.workload.split("/").at(-1)} loses a pod`;
    case "restart":
      return `${what.workload.split("/").at(-1)} rolled out anew`;
    case "told":
      return what.text;
    case "set":
      return `${what.workload.split("/").at(-1)} with ${what.knob} ${what.value ?? "as it is"}`;
  }
}

export const asSentence = (text: string): string => (/[.!?”]$/.test(text) ? text : `${text}.`);

const lacksCapacity = ({ finding, grounds }: Pick<ScenarioResult, "finding" | "grounds">): boolean =>
  finding.key === "short-for-good" &&
  grounds.some((ground) => ground.key === "why" && isReplacementBlocked(ground.values.reason));

/** Comparator: failed scenarios first, then by severity. */
export const byVerdict = (a: EvaluatedScenario, b: EvaluatedScenario): number =>
  Number(a.holds) - Number(b.holds) || bySeverity(a.future, b.future);

/** Workloads that were down before a scenario began cannot be evaluated. The verdict lists them, or is withheld. */
import type { TwinFault } from "../../../scene/twin-faults";
import type { ScenarioResult, FindingReason } from "../experiment";
import type { AvailabilityMonitor } from "./availability-monitor";

type Verdict = Pick<ScenarioResult, "finding" | "grounds" | "strip" | "faults">;

/** @param only the workloads to evaluate, if not all */
export function withNotEvaluated(
  verdict: Verdict,
  watch: AvailabilityMonitor,
  faults: readonly TwinFault[],
  only: readonly string[] | undefined,
): Verdict {
  const { finding } = verdict;
  const none = (reasons: readonly FindingReason[]): Verdict => ({
    finding: { key: "no-verdict", values: {} },
    grounds: reasons,
    strip: [],
    faults,
  });
  if (faults.some(({ key }) => key === "no-leader")) return none([{ key: "no-leader", values: {} }]);
  const stalled = faults.map(({ id }) => id).filter((id) => only?.includes(id) !== false);
  const down = watch.down.filter((id) => watch.isEvaluated(id) && !stalled.includes(id));
  const reasons: FindingReason[] = [];
  if (stalled.length > 0) reasons.push({ key: "not-started", values: { names: stalled } });
  if (down.length > 0) reasons.push({ key: "was-down", values: { names: down } });
  // Harm to a workload that started healthy is still a valid finding.
  const harmed = "names" in finding.values ? finding.values.names : [];
  if (stalled.length > 0 && (harmed.length === 0 || harmed.some((id) => stalled.includes(id))))
    return none(reasons);
  return { ...verdict, grounds: [...verdict.grounds, ...reasons], ...(faults.length > 0 && { faults }) };
}

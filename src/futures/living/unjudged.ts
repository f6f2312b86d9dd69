/** Workloads that were down before a scenario began cannot be evaluated. The verdict lists them, or is withheld. */
import type { TwinFault } from "../../scene/twin-faults";
import type { Future, Ground } from "../experiment";
import type { Watch } from "./watch";

type Verdict = Pick<Future, "finding" | "grounds" | "strip" | "faults">;

/** @param only the workloads to evaluate, if not all */
export function withUnjudged(
  verdict: Verdict,
  watch: Watch,
  faults: readonly TwinFault[],
  only: readonly string[] | undefined,
): Verdict {
  const { finding } = verdict;
  const none = (grounds: readonly Ground[]): Verdict => ({
    finding: { key: "no-verdict", values: {} },
    grounds,
    strip: [],
    faults,
  });
  if (faults.some(({ key }) => key === "no-leader")) return none([{ key: "no-leader", values: {} }]);
  const stalled = faults.map(({ id }) => id).filter((id) => only?.includes(id) !== false);
  const down = watch.down.filter((id) => watch.isAsked(id) && !stalled.includes(id));
  const grounds: Ground[] = [];
  if (stalled.length > 0) grounds.push({ key: "not-started", values: { names: stalled } });
  if (down.length > 0) grounds.push({ key: "was-down", values: { names: down } });
  // Harm to a workload that started healthy is still a valid finding.
  const harmed = "names" in finding.values ? finding.values.names : [];
  if (stalled.length > 0 && (harmed.length === 0 || harmed.some((id) => stalled.includes(id))))
    return none(grounds);
  return { ...verdict, grounds: [...verdict.grounds, ...grounds], ...(faults.length > 0 && { faults }) };
}

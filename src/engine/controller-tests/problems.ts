/** Recognizes errors in a controller's code that would fail several tests in the same way. */
import type { ControllerProblem, ProblemType } from "../../shared/contracts/controller";
import type { TestResult } from "./results";

const STARTUP_PROBLEMS: ReadonlySet<ProblemType> = new Set(["syntax", "startup", "unknown-kind"]);

export function codeProblemOf(result: TestResult): ControllerProblem | undefined {
  if (result.passed) return undefined;
  if (result.violation.key === "crashed") return result.violation.values;
  return result.cause?.key === "threw" ? result.cause.values : undefined;
}

/** True if the controller fails before its first reconcile, so that the other tests need not run. */
export function failsAtStartup(result: TestResult): boolean {
  const problem = codeProblemOf(result);
  return result.id === "no-faults" && problem !== undefined && STARTUP_PROBLEMS.has(problem.type);
}

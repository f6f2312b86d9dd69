import "../../engine/lazy/whole";
import { solutionCode } from "../../engine/controller-tests/exercise-code";
import type { ExerciseId } from "../../engine/controller-tests/exercises";
import { TEST_IDS } from "../../engine/controller-tests/results";
import { runControllerTest } from "../../engine/controller-tests/runner/run-test";
import { measureCost, type Measurement } from "./measure";

/** Runs the eight tests under faults on an exercise's solution. */
export function controllerTestsCase(exercise: ExerciseId): Measurement[] {
  const { cpuMs } = measureCost(() => {
    for (const test of TEST_IDS) {
      const steps = runControllerTest({ exercise, test, source: solutionCode(exercise) });
      let step = steps.next();
      while (step.done !== true) step = steps.next();
      if (!step.value.ok || !step.value.value.passed) throw new Error(`the solution fails ${test}`);
    }
  });
  return [{ name: `controller-tests.${exercise}.cpu_ms`, value: cpuMs, unit: "ms" }];
}

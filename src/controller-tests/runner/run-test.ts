import { MAX_SOURCE_BYTES } from "../../shared/contracts/controller";
import { err, ok } from "../../shared/result";
import type { ClusterOptions } from "../../sim/cluster/cluster";
import { MS, SECOND } from "../../sim/kernel/time";
import type { ExerciseId } from "../exercises";
import type { Chart, Failure, TestOutcome, TestRequest } from "../results";
import { summarize } from "./call-log";
import { diagnose } from "./diagnosis";
import { InvalidInput, type Steps } from "./driver";
import { FAULT_TESTS } from "./fault-tests";
import { MIRROR_PLAN } from "./mirror-plan";
import type { Plan, Violation } from "./plan";
import { samplePlan } from "./sample-plan";
import { SCHEDULER_PLAN } from "./scheduler-plan";
import { SITE_PLAN } from "./site-plan";
import { RunFailed } from "./test-run";

const PLANS: Readonly<Record<ExerciseId, Plan>> = {
  site: SITE_PLAN,
  scheduler: SCHEDULER_PLAN,
  mirror: MIRROR_PLAN,
};

const CHARTED: ReadonlySet<Violation["key"]> = new Set([
  "pod-count",
  "too-many-pods",
  "left-over",
  "unbound",
  "copy-missing",
]);

/** Ends the chart shortly after its last step, so that the steps stay visible. */
function closeChart(points: Chart): Chart | undefined {
  const [first, last] = [points[0], points.at(-1)];
  return (
    first && last && [...points, { ...last, at: last.at + Math.max(MS, Math.ceil((last.at - first.at) / 2)) }]
  );
}

function describeFailure({ run, violation }: RunFailed): Failure {
  const { driver, calls, changedAt } = run;
  const { cause, call } = diagnose(run, violation) ?? {};
  const { faulted } = calls;
  const error = violation.key === "crashed" ? violation : cause?.key === "threw" ? cause : undefined;
  const { history } = driver.cluster;
  const lastCommandAt = history.entries.at(-1)?.at ?? 0;
  return {
    change: run.lastChange,
    fault: faulted?.fault ? { key: faulted.fault, values: { write: summarize(faulted) } } : run.fault,
    isFaultFirst: faulted !== undefined && faulted.at < changedAt,
    violation,
    cause,
    line: error?.values.line ?? call?.line,
    chart: CHARTED.has(violation.key) ? closeChart(run.chart) : undefined,
    replay: {
      history,
      time: call?.endedAt ?? (error ? driver.now : Math.min(driver.now, lastCommandAt + 5 * SECOND)),
      callAt: call?.at,
      pod: call?.reconcile.instance.pod,
    },
  };
}

/** Runs one test. The sandbox and all parts of the simulation must be loaded. */
export function* runControllerTest(request: TestRequest, options?: ClusterOptions): Steps<TestOutcome> {
  const { test: id } = request;
  // Too long a source must still fit a ConfigMap, so that the runtime reports its own limit.
  const source = request.source.slice(0, MAX_SOURCE_BYTES + 1);
  try {
    const plan =
      "exercise" in request ? PLANS[request.exercise] : yield* samplePlan(source, request.manifests, options);
    return ok({ id, passed: true, success: yield* FAULT_TESTS[id]({ source, plan, options }) });
  } catch (error) {
    if (error instanceof RunFailed) return ok({ id, passed: false, ...describeFailure(error) });
    if (error instanceof InvalidInput) return err(error.reason);
    throw error;
  }
}

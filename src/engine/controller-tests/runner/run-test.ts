import { assert } from "../../../shared/assert";
import { MAX_SOURCE_BYTES } from "../../../shared/contracts/controller";
import { err, ok } from "../../../shared/result";
import type { ClusterOptions } from "../../../cluster/cluster";
import { MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { ExerciseId } from "../exercises";
import type { Chart, Failure, Replay, TestId, TestOutcome, TestRequest, TestResult } from "../results";
import { summarize, type LoggedCall } from "./call-log";
import { diagnose } from "./diagnosis";
import { InvalidInput, type Steps } from "./driver";
import { FAULT_TESTS } from "./fault-tests";
import { MIRROR_PLAN } from "./mirror-plan";
import type { Plan, Violation } from "./plan";
import { samplePlan } from "./sample-plan";
import { SCHEDULER_PLAN } from "./scheduler-plan";
import { SITE_PLAN } from "./site-plan";
import { RunFailed, type Subject, type TestRun } from "./test-run";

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

function replayOf({ driver }: TestRun, call: LoggedCall | undefined, errorAt?: Micros): Replay {
  const { history } = driver.cluster;
  const afterLastCommand = Math.min(driver.now, (history.entries.at(-1)?.at ?? 0) + 5 * SECOND);
  const time = call?.endedAt ?? errorAt ?? afterLastCommand;
  return { history, time, callAt: call?.at, pod: call?.reconcile.instance.pod };
}

function* runToSuccess(id: TestId, subject: Subject): Steps<TestResult> {
  let first: TestRun | undefined;
  const success = yield* FAULT_TESTS[id]({ ...subject, onStart: (run) => void (first ??= run) });
  assert(first !== undefined, "every test starts a run");
  const call = first.calls.faulted ?? first.calls.storedSince(0).at(-1);
  return { id, passed: true, success, line: call?.line, replay: replayOf(first, call) };
}

function describeFailure({ run, violation }: RunFailed): Failure {
  const { driver, calls, changedAt } = run;
  const { cause, call } = diagnose(run, violation) ?? {};
  const { faulted } = calls;
  const error = violation.key === "crashed" ? violation : cause?.key === "threw" ? cause : undefined;
  return {
    change: run.lastChange,
    fault: faulted?.fault ? { key: faulted.fault, values: { write: summarize(faulted) } } : run.fault,
    isFaultFirst: faulted !== undefined && faulted.at < changedAt,
    violation,
    cause,
    line: error?.values.line ?? call?.line,
    chart: CHARTED.has(violation.key) ? closeChart(run.chart) : undefined,
    replay: replayOf(run, call, error && driver.now),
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
    return ok(yield* runToSuccess(id, { source, plan, options }));
  } catch (error) {
    if (error instanceof RunFailed) return ok({ id, passed: false, ...describeFailure(error) });
    if (error instanceof InvalidInput) return err(error.reason);
    throw error;
  }
}

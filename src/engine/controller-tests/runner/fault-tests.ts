/** The eight tests. Each returns its measurements, or throws `RunFailed`. */
import { FAULT_VARIABLES } from "../../../shared/contracts/controller";
import { MINUTE, MS, SECOND, type Micros } from "../../../machine/kernel/time";
import type { Entry, Successes, TestId } from "../results";
import { summarize } from "./call-log";
import type { Steps } from "./driver";
import { creation, deletion, pendingDeletion, type ChangeFactory, type Plan } from "./plan";
import { describeObject } from "./store-log";
import { FINAL_HOLD, GOAL_TIMEOUT, TestRun, type Subject } from "./test-run";

type Success = Entry<Successes>;

const REST: Micros = 5 * MINUTE;
const WATCH_DELAY_SECONDS = 2;
/** The updates that trigger extra reconciles. All fall within one watch delay. */
const TOUCHES = { count: 4, interval: 400 * MS };
const MAX_CRASH_POINTS = 10;
const MAX_REFUSED_WRITES = 16;
/**
 * Retries of a refused write fail too, or unrelated events could hide a swallowed error. A higher count would lengthen
 * the backoff.
 */
const REFUSED_RETRIES = 4;
/** Lets new pods start, so that their events do not retry the next change. */
const HOLD_BEFORE_REFUSAL: Micros = 10 * SECOND;

const removal = ({ cleanup, reconciled }: Plan): ChangeFactory[] => (cleanup ? reconciled.map(deletion) : []);

const allChanges = (plan: Plan, further: readonly ChangeFactory[] = []): ChangeFactory[] => [
  creation(plan.samples),
  ...plan.changes,
  ...further,
  ...removal(plan),
];

/** Makes each change, and waits for the goal after it. */
function* runChanges(
  run: TestRun,
  changes: readonly ChangeFactory[],
  make: (change: ChangeFactory) => Steps = (change) => run.change(change),
): Steps<Success> {
  for (const [i, change] of changes.entries()) {
    yield* make(change);
    yield* run.reachGoal(i === changes.length - 1 ? FINAL_HOLD : undefined);
  }
  return { key: "reached", values: { changes: run.goalsReached } };
}

function* noFaults(subject: Subject): Steps<Success> {
  return yield* runChanges(yield* TestRun.start(subject), allChanges(subject.plan, subject.plan.edgeCases));
}

function* quiet(subject: Subject): Steps<Success> {
  const run = yield* TestRun.start(subject);
  const { driver, calls } = run;
  yield* runChanges(run, [creation(subject.plan.samples)]);
  const start = driver.now;
  run.changedAt = start;
  while (driver.now < start + REST) {
    yield* driver.wait(REST / 10);
    const count = calls.storedSince(start).length;
    if (count > 0) run.fail({ key: "writes-at-rest", values: { count, duration: driver.now - start } });
  }
  // A request that is rejected and retried without end stores nothing, but is a write loop too.
  if (calls.writesSince(start).some(({ result, reconcile }) => result.type === "failed" && reconcile.problem))
    run.fail({ key: "keeps-throwing", values: {} });
  return { key: "quiet", values: { requests: calls.writesSince(start).length } };
}

function* slowWatch(subject: Subject): Steps<Success> {
  const { childKinds, reconciled } = subject.plan;
  const run = yield* TestRun.start(subject, {
    env: {
      [FAULT_VARIABLES.watchDelay]: childKinds.map((kind) => `${kind}=${WATCH_DELAY_SECONDS}`).join(","),
    },
    fault: { key: "slow-watch", values: { seconds: WATCH_DELAY_SECONDS } },
  });
  const { driver } = run;
  let touches = 0;
  return yield* runChanges(run, allChanges(subject.plan), function* (change) {
    yield* run.change(change);
    const objects = [...driver.declared.values()].filter(({ kind }) => kind === reconciled[0]?.kind);
    for (let i = 0; i < TOUCHES.count; i++) {
      const annotations = { "kubarium.dev/touched": String(++touches) };
      yield* driver.wait(TOUCHES.interval);
      for (const object of objects) yield* driver.patch(object, { metadata: { annotations } });
    }
    // Lets the delayed events arrive before the next change.
    yield* driver.wait(2 * WATCH_DELAY_SECONDS * SECOND);
  });
}

function* crash(subject: Subject): Steps<Success> {
  const { plan } = subject;
  let count = 0;
  while (count < MAX_CRASH_POINTS) {
    const env = { [FAULT_VARIABLES.crashAfterWrite]: String(count + 1) };
    const run = yield* TestRun.start(subject, { env });
    yield* runChanges(run, allChanges(plan));
    const { faulted } = run.calls;
    if (faulted === undefined) break;
    count++;
    const stored = run.calls.storedSince(0);
    const firstChild = stored.find(
      ({ method, kind }) => method === "create" && plan.childKinds.includes(kind),
    );
    if (plan.cleanup === "finalizer" && faulted === firstChild) yield* deleteDuringCrash(subject, env);
    if (faulted === stored.at(-1)) break;
  }
  return { key: "crash-points", values: { count } };
}

/** A finalizer that is added too late shows only if its object is deleted before the controller restarts. */
function* deleteDuringCrash(subject: Subject, env: Readonly<Record<string, string>>): Steps {
  const run = yield* TestRun.start(subject, { env });
  const [first] = run.instances;
  yield* run.change(creation(subject.plan.samples));
  yield* run.driver.wait(FINAL_HOLD, () => first?.process.alive === false);
  yield* runChanges(run, removal(subject.plan));
}

function* down(subject: Subject): Steps<Success> {
  const run = yield* TestRun.start(subject, { fault: { key: "down", values: {} } });
  return yield* runChanges(run, allChanges(subject.plan), function* (change) {
    yield* run.scaleController(0);
    yield* run.change(change);
    // A deleted pod finishes terminating in this time, so the controller sees none of its events.
    yield* run.driver.wait(5 * SECOND);
    yield* run.scaleController(1);
  });
}

/** Refuses the write with this index. Returns "last" if no other write follows it, and "none" if there is none. */
function* refuseWrite(subject: Subject, index: number): Steps<"none" | "more" | "last"> {
  const { plan } = subject;
  const env = {
    [FAULT_VARIABLES.failWriteAfter]: plan.refusedKind ? `${plan.refusedKind}=0` : "0",
    [FAULT_VARIABLES.failWriteSkip]: String(index),
    [FAULT_VARIABLES.failWriteRetries]: String(REFUSED_RETRIES),
    // A Node's heartbeat enqueues all keys of a controller that reads Nodes, which would hide a missing retry.
    [FAULT_VARIABLES.watchDelay]: plan.refusedKind ? "Node=3600" : "",
  };
  const run = yield* TestRun.start(subject, { env });
  const { calls } = run;
  const remaining = [creation(plan.samples), ...plan.refusable];
  // A further change would repair the damage, such as a missing finalizer, so only the deletion follows.
  for (let change; calls.faulted === undefined && (change = remaining.shift());) {
    yield* run.change(change);
    yield* run.reachGoal(HOLD_BEFORE_REFUSAL);
  }
  for (const change of removal(plan)) yield* run.change(change);
  yield* run.reachGoal(FINAL_HOLD);
  const { faulted } = calls;
  if (faulted === undefined) return "none";
  const { object } = summarize(faulted);
  const isLast = calls.storedSince(faulted.at).every((call) => summarize(call).object === object);
  return remaining.length === 0 && isLast ? "last" : "more";
}

function* refused(subject: Subject): Steps<Success> {
  let count = 0;
  while (count < MAX_REFUSED_WRITES) {
    const position = yield* refuseWrite(subject, count);
    if (position !== "none") count++;
    if (position !== "more") break;
  }
  return { key: "refused-writes", values: { count } };
}

function* recreated(subject: Subject): Steps<Success> {
  const { plan } = subject;
  const run = yield* TestRun.start(subject);
  const { driver } = run;
  yield* run.change(creation(plan.samples));
  for (const manifest of plan.reconciled) {
    yield* run.reachGoal();
    yield* run.change(deletion(manifest));
    yield* driver.wait(GOAL_TIMEOUT, () => !driver.deletedUids.has(driver.store.get(manifest)?.metadata.uid));
    const stuck = pendingDeletion(driver);
    if (stuck) run.fail(stuck);
    yield* run.change(() => ({
      description: { key: "recreate", values: { object: describeObject(manifest) } },
      apply: () => driver.declare([manifest]),
    }));
  }
  yield* run.reachGoal(FINAL_HOLD);
  return yield* runChanges(run, removal(plan));
}

function* twoCopies(subject: Subject): Steps<Success> {
  const run = yield* TestRun.start(subject, { replicas: 2, fault: { key: "two-copies", values: {} } });
  return yield* runChanges(run, allChanges(subject.plan));
}

export const FAULT_TESTS: Readonly<Record<TestId, (subject: Subject) => Steps<Success>>> = {
  "no-faults": noFaults,
  quiet,
  "slow-watch": slowWatch,
  crash,
  down,
  refused,
  recreated,
  "two-copies": twoCopies,
};

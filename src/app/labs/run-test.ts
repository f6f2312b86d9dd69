/** Runs one test of a lab on a fresh cluster. The caller has loaded all of the simulation's parts. */
import { Cluster, type ClusterOptions } from "../../cluster/cluster";
import { sendsRequest, type Move } from "../lessons/format/move";
import type { Names } from "../lessons/judge/check-evaluator";
import { executeMoves, isAction, SECOND } from "../lessons/judge/run-moves";
import { isSettled } from "../lessons/judge/settled";
import { applySubmission } from "./apply-submission";
import { problemsOf } from "./cause";
import { Expectations } from "./expectations";
import { rejection, type RunOutcome, type RunRequest } from "./results";
import { TestCluster } from "./test-cluster";

const SETTLE_TIMEOUT = 120 * SECOND;
/** Controllers, kube-proxy, DNS and the load balancer each need a moment to follow a change. */
const QUIET_TIME = 6 * SECOND;
/** The kernel calls `pulse` once for 1,024 events, so this limit is the same on every machine. */
const MAX_PULSES = 2000;

class TooMuchWork extends Error {}

function settle(session: TestCluster): void {
  let unsettledAt = session.now.time;
  session.advanceUntil(SETTLE_TIMEOUT, () => {
    if (!isSettled(session.scene())) unsettledAt = session.now.time;
    return session.now.time - unsettledAt >= QUIET_TIME;
  });
}

/** A request only observes, so no deadline counts from it. */
const startsDeadlines = (move: Move): boolean => isAction(move) && !sendsRequest(move);

async function runSteps(
  session: TestCluster,
  { steps, files }: RunRequest,
  known: Names,
): Promise<RunOutcome> {
  const expectations = new Expectations(session);
  let names = known;
  for (const [index, step] of steps.entries()) {
    if (step.kind === "expectation") expectations.expect(index, step.condition, names);
    else if (step.kind === "apply") {
      const problem = applySubmission(session, files);
      if (problem) return rejection(problem);
      settle(session);
      expectations.restart();
    } else {
      if (startsDeadlines(step.move)) expectations.onAction();
      const outcome = await executeMoves([step.move], names, session);
      const [failure] = outcome.failures;
      names = outcome.names;
      if (failure && expectations.checkInvariants()) {
        const cause = { problems: problemsOf(session.scene()) };
        return {
          failure: { kind: "move", step: index, failure, cause },
          session: session.sessionUntil(session.now),
        };
      }
    }
    if (!expectations.checkInvariants()) break;
  }
  const failed = expectations.conclude();
  return { failure: failed?.failure, session: failed && session.sessionUntil(failed.instant) };
}

/** Never rejects: an error of the simulation fails only this submission. */
export async function runTest(
  request: RunRequest,
  { pulse, ...options }: Pick<ClusterOptions, "pulse" | "onFault"> = {},
): Promise<RunOutcome> {
  let pulses = 0;
  const countPulse = (now: number): void => {
    if (++pulses > MAX_PULSES) throw new TooMuchWork();
    pulse?.(now);
  };
  try {
    const cluster = new Cluster(request.cluster, { ...options, pulse: countPulse });
    cluster.boot();
    const session = new TestCluster(cluster);
    const { names, failures } = await executeMoves(request.setup, request.names, session, "setup");
    if (failures[0]) return { failure: { kind: "setup", failure: failures[0] } };
    return await runSteps(session, request, names);
  } catch (error) {
    if (error instanceof TooMuchWork) return rejection({ type: "too-much-work" });
    return rejection({ type: "internal", message: error instanceof Error ? error.message : String(error) });
  }
}

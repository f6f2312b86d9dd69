/** Builds an incident's cluster. The page, the library and a teacher's replay all get the same history from it. */
import { Cluster, type ClusterOptions } from "../../cluster/cluster";
import { incidentObjects } from "../../scene/objects/incident-objects";
import { deepEqual } from "../../shared/data/deep-equal";
import { err, ok, type Result } from "../../shared/result";
import { settle, SETUP_QUIET_TIME } from "../labs/run-steps";
import { TestCluster } from "../labs/test-cluster";
import type { Incident, MoveStep } from "../lessons/format/incident";
import type { Move } from "../lessons/format/move";
import type { Names } from "../lessons/judge/check-evaluator";
import { executeMoves } from "../lessons/judge/run-moves";
import { causeMovesOf, type InjectedMove } from "./cause-moves";
import type { CheckFailure, IncidentStart } from "./results";
import { causesOf } from "./score-cause";
import { WorkLimit } from "./work-limit";

export interface PreparedIncident {
  readonly session: TestCluster;
  /** Still in force. */
  readonly limit: WorkLimit;
  /** The placeholders that the setup has bound. */
  readonly names: Names;
  readonly start: IncidentStart;
}

async function runSetup(
  steps: readonly MoveStep[],
  known: Names,
  session: TestCluster,
  limit: WorkLimit,
  afterMove: (move: Move, isLast: boolean) => void,
): Promise<Result<Names, CheckFailure>> {
  let names = known;
  for (const [index, { line, move }] of steps.entries())
    try {
      const outcome = await executeMoves([move], names, session, "setup");
      const [failure] = outcome.failures;
      if (failure) return err({ kind: "setup", line, failure: limit.reason ?? failure });
      names = outcome.names;
      afterMove(move, index === steps.length - 1);
    } catch (error) {
      if (limit.reason) return err({ kind: "setup", line, failure: limit.reason });
      throw error;
    }
  return ok(names);
}

/** The caller has loaded all of the simulation's parts. */
export async function setUpIncident(
  incident: Incident,
  options: ClusterOptions,
): Promise<Result<PreparedIncident, CheckFailure>> {
  const cluster = new Cluster(incident.cluster, options);
  cluster.boot();
  const limit = new WorkLimit(cluster);
  const session = new TestCluster(cluster);
  const shared = await runSetup(incident.setup, {}, session, limit, (_, isLast) => {
    if (isLast) settle(session, SETUP_QUIET_TIME);
  });
  if (!shared.ok) return shared;
  const injected = session.now;
  const healthy = incidentObjects(cluster);
  const moves: InjectedMove[] = [];
  const names = await runSetup(incident.injection, shared.value, session, limit, (move) => {
    const { to: from = injected.time, after: before = healthy } = moves.at(-1) ?? {};
    moves.push({ move, from, before, to: cluster.kernel.now, after: incidentObjects(cluster) });
  });
  if (!names.ok) return names;
  const visibleSetup = session.sessionUntil(session.now);
  cluster.apply({ type: "end-setup", setup: true });
  const objects = incidentObjects(cluster);
  const changes = [...new Set(causesOf(incident, names.value).map(({ object }) => object))].flatMap((id) => {
    const [before, after] = [healthy, objects].map((all) => all.find((one) => one.id === id)?.manifest);
    return deepEqual(before, after) ? [] : { id, before, after };
  });
  const causeMoves = causeMovesOf(incident, moves, names.value);
  const start = {
    ...session.now,
    injected,
    objects,
    changes,
    causeMoves,
    names: names.value,
    session: visibleSetup,
  };
  return ok({ session, limit, start, names: names.value });
}

import { twinFaults } from "../../../scene/twin-faults";
import { Cluster, type ClusterOptions } from "../../../cluster/cluster";
import type { History } from "../../../cluster/commands";
import { MINUTE, MS, SECOND, type Micros } from "../../../machine/kernel/time";
import {
  DEFAULT_SCENARIO_DURATION,
  type ScenarioResult,
  type FindingReason,
  type KnobSetting,
  type Scenario,
  type ScenarioDescription,
} from "../experiment";
import { isSteadyState, memoryInUse } from "./steady-state";
import { CommandLog } from "./command-log";
import { stepCommands } from "./workload-faults";
import { injectionFailure, notRun, preconditionFailure, rolloutTarget, settingFailure } from "./not-run";
import { rolloutStateOf } from "./rollout-state";
import { settingCommand } from "./settings";
import { withNotEvaluated } from "./not-evaluated";
import { verdictOf } from "./verdict";
import { AvailabilityMonitor } from "./availability-monitor";

/** Interval between availability samples. */
const SAMPLE_INTERVAL: Micros = SECOND;
/** The sample interval for the first minute, unless a machine fails. A pod can be replaced in under a second. */
const FINE_SAMPLE_INTERVAL: Micros = 100 * MS;

/** Time for a setting to take effect, as pods are replaced one at a time. */
const SETTLE_TIME: Micros = 2 * MINUTE;

/** The shared starting point of scenarios: a history, replayed up to `time`. */
export interface BranchPoint {
  readonly history: History;
  readonly time: Micros;
}

/** A scenario stops early once all workloads have been healthy for this long, with nothing pending. */
const QUIET_PERIOD: Micros = 30 * SECOND;
/** Other kinds of scenario apply lasting pressure, or run arbitrary steps from a lesson. */
const MAY_STOP_EARLY: ReadonlySet<ScenarioDescription["key"]> = new Set([
  "lose",
  "drain",
  "lose-pod",
  "restart",
]);

export interface ScenarioRunOptions extends ClusterOptions {
  /** Called after each sample. The timeline is only computed if `strip` is called. */
  readonly onProgress?: (elapsed: Micros, strip: () => ScenarioResult["strip"]) => void;
}

/** Replays the history, then runs a scenario. Yields regularly, so that the caller can interleave other work. */
export function* runScenario(
  { history, time }: BranchPoint,
  scenario: Scenario,
  length: Micros = scenario.length ?? DEFAULT_SCENARIO_DURATION,
  options?: ScenarioRunOptions,
): Generator<Cluster, ScenarioResult, undefined> {
  const cluster = yield* Cluster.replayInSteps(history, time, options);
  return yield* runScenarioOn(cluster, cluster.kernel.now, scenario, length, options);
}

/** Runs a scenario from the cluster's current state. @param past the time of the branch point */
export function* runScenarioOn(
  cluster: Cluster,
  past: Micros,
  scenario: Scenario,
  length: Micros,
  options?: ScenarioRunOptions,
): Generator<Cluster, ScenarioResult, undefined> {
  const { kernel } = cluster;
  const unset = scenario.first && (yield* applySetting(cluster, scenario.first));
  const { what } = scenario;
  const watch = new AvailabilityMonitor(cluster, scenario.only, what);
  const faults = twinFaults.get()(cluster);
  const begun = kernel.now;
  const target = rolloutTarget(what);
  const rollout = target === undefined ? undefined : rolloutStateOf(cluster, target);
  const skipped = unset ?? preconditionFailure(cluster, scenario, rollout);
  const log = new CommandLog(cluster);
  const { lines, refusedEvictions } = log;
  const steps = [...scenario.steps].sort((a, b) => a.after - b.after);
  const sampleFinely = what.key !== "lose";
  let restsFrom: Micros | undefined = skipped && 0;
  let [memory, busyAt] = [0, 0];
  for (let now = 0; now < length && restsFrom === undefined;) {
    for (let step = steps[0]; step !== undefined && step.after <= now; step = steps[0]) {
      steps.shift();
      for (const command of stepCommands(cluster, what, step)) log.apply(command);
    }
    const next = sampleFinely && now < MINUTE ? FINE_SAMPLE_INTERVAL : SAMPLE_INTERVAL;
    now = Math.min(now + next, length, steps[0]?.after ?? length);
    log.runUntil(begun + now);
    watch.sample();
    options?.onProgress?.(now, () => watch.strip());
    const before = memory;
    memory = memoryInUse(cluster);
    if (
      memory > before ||
      steps.length + log.pendingRequests > 0 ||
      lines.some(({ code }) => code === undefined)
    )
      busyAt = now;
    const isQuiet = now - Math.max(busyAt, watch.healthySince ?? now) >= QUIET_PERIOD;
    if (isQuiet && MAY_STOP_EARLY.has(what.key) && isSteadyState(cluster, begun + length)) restsFrom = now;
    yield cluster;
  }
  const observed = {
    strip: watch.strip(),
    ...verdictOf({ cluster, what, watch, lines, refusedEvictions, length: restsFrom ?? length }),
  };
  const failure = skipped ?? injectionFailure(cluster, scenario, log, rollout, observed);
  const verdict = failure === undefined ? observed : notRun(failure);
  return {
    id: scenario.id,
    begins: begun - past,
    length,
    ...(restsFrom !== undefined && { restsFrom }),
    ...verdict,
    ...withNotEvaluated(verdict, watch, faults, scenario.only),
    entries: [...cluster.history.entries],
    hash: cluster.hash(),
  };
}

/** Applies a setting and lets it settle. Returns the reason if it did not take effect. */
function* applySetting(
  cluster: Cluster,
  setting: KnobSetting,
): Generator<Cluster, FindingReason | undefined, undefined> {
  const { kernel, recorded } = cluster;
  recorded.refresh();
  const before = rolloutStateOf(cluster, setting.workload);
  const command = settingCommand(cluster, setting);
  const log = new CommandLog(cluster);
  if (command !== undefined) log.apply(command);
  for (let passed = 0; passed < SETTLE_TIME && log.errors.length === 0; passed += SAMPLE_INTERVAL) {
    kernel.runUntil(kernel.now + SAMPLE_INTERVAL);
    yield cluster;
  }
  recorded.refresh();
  return settingFailure(setting, log, before, rolloutStateOf(cluster, setting.workload));
}

import { twinFaults } from "../../scene/twin-faults";
import { Cluster, type ClusterOptions } from "../../sim/cluster/cluster";
import type { History } from "../../sim/cluster/commands";
import { MINUTE, MS, SECOND, type Micros } from "../../sim/kernel/time";
import { LENGTH, type Future, type Ground, type Setting, type Variation, type What } from "../experiment";
import { isAtRest, memoryInUse } from "./at-rest";
import { CommandLog } from "./command-log";
import { stepCommands } from "./fates";
import { injectionFailure, notRun, preconditionFailure, rolloutTarget, settingFailure } from "./not-run";
import { rolloutStateOf } from "./rollout-state";
import { settingCommand } from "./settings";
import { withUnjudged } from "./unjudged";
import { verdictOf } from "./verdict";
import { Watch } from "./watch";

/** Interval between availability samples. */
const EVERY: Micros = SECOND;
/** Used in the first minute, unless a machine is lost: a pod may be replaced in under a second. */
const CLOSELY: Micros = 100 * MS;

/** Time for a setting to take effect, as pods are replaced one at a time. */
const SETTLE: Micros = 2 * MINUTE;

/** The shared starting point of scenarios: a history, replayed up to `time`. */
export interface Past {
  readonly history: History;
  readonly time: Micros;
}

/** A scenario stops early once all workloads have been healthy for this long, with nothing pending. */
const REST: Micros = 30 * SECOND;
/** Other kinds of scenario apply lasting pressure, or run arbitrary steps from a lesson. */
const MAY_REST: ReadonlySet<What["key"]> = new Set(["lose", "drain", "lose-pod", "restart"]);

export interface LifeOptions extends ClusterOptions {
  /** Called after each sample. The timeline is only computed if `strip` is called. */
  readonly onProgress?: (lived: Micros, strip: () => Future["strip"]) => void;
}

/** Replays the history, then runs a scenario. Yields regularly, so that the caller can interleave other work. */
export function* liveFuture(
  { history, time }: Past,
  variation: Variation,
  length: Micros = variation.length ?? LENGTH,
  options?: LifeOptions,
): Generator<Cluster, Future, undefined> {
  const cluster = yield* Cluster.relive(history, time, options);
  return yield* liveOn(cluster, cluster.kernel.now, variation, length, options);
}

/** Runs a scenario from the cluster's current state. @param past the time of the branch point */
export function* liveOn(
  cluster: Cluster,
  past: Micros,
  variation: Variation,
  length: Micros,
  options?: LifeOptions,
): Generator<Cluster, Future, undefined> {
  const { kernel } = cluster;
  const unset = variation.first && (yield* set(cluster, variation.first));
  const { what } = variation;
  const watch = new Watch(cluster, variation.only, what);
  const faults = twinFaults.get()(cluster);
  const begun = kernel.now;
  const target = rolloutTarget(what);
  const rollout = target === undefined ? undefined : rolloutStateOf(cluster, target);
  const skipped = unset ?? preconditionFailure(cluster, variation, rollout);
  const log = new CommandLog(cluster);
  const { lines, refusedEvictions } = log;
  const steps = [...variation.steps].sort((a, b) => a.after - b.after);
  const isClose = what.key !== "lose";
  let restsFrom: Micros | undefined = skipped && 0;
  let [memory, busyAt] = [0, 0];
  for (let now = 0; now < length && restsFrom === undefined;) {
    for (let step = steps[0]; step !== undefined && step.after <= now; step = steps[0]) {
      steps.shift();
      for (const command of stepCommands(cluster, what, step)) log.apply(command);
    }
    const next = isClose && now < MINUTE ? CLOSELY : EVERY;
    now = Math.min(now + next, length, steps[0]?.after ?? length);
    log.runUntil(begun + now);
    watch.look();
    options?.onProgress?.(now, () => watch.strip());
    const before = memory;
    memory = memoryInUse(cluster);
    if (
      memory > before ||
      steps.length + log.pendingRequests > 0 ||
      lines.some(({ code }) => code === undefined)
    )
      busyAt = now;
    const isQuiet = now - Math.max(busyAt, watch.wellSince ?? now) >= REST;
    if (isQuiet && MAY_REST.has(what.key) && isAtRest(cluster, begun + length)) restsFrom = now;
    yield cluster;
  }
  const observed = {
    strip: watch.strip(),
    ...verdictOf({ cluster, what, watch, lines, refusedEvictions, length: restsFrom ?? length }),
  };
  const failure = skipped ?? injectionFailure(cluster, variation, log, rollout, observed);
  const verdict = failure === undefined ? observed : notRun(failure);
  return {
    id: variation.id,
    begins: begun - past,
    length,
    ...(restsFrom !== undefined && { restsFrom }),
    ...verdict,
    ...withUnjudged(verdict, watch, faults, variation.only),
    entries: [...cluster.history.entries],
    hash: cluster.hash(),
  };
}

/** Applies a setting and lets it settle. Returns the reason if it did not take effect. */
function* set(cluster: Cluster, setting: Setting): Generator<Cluster, Ground | undefined, undefined> {
  const { kernel, recorded } = cluster;
  recorded.refresh();
  const before = rolloutStateOf(cluster, setting.workload);
  const command = settingCommand(cluster, setting);
  const log = new CommandLog(cluster);
  if (command !== undefined) log.apply(command);
  for (let passed = 0; passed < SETTLE && log.errors.length === 0; passed += EVERY) {
    kernel.runUntil(kernel.now + EVERY);
    yield cluster;
  }
  recorded.refresh();
  return settingFailure(setting, log, before, rolloutStateOf(cluster, setting.workload));
}

/** Detects scenarios whose setting or fault did not take effect. Their availability proves nothing. */
import type { Cluster } from "../../../cluster/cluster";
import type {
  ScenarioResult,
  FindingReason,
  Knob,
  KnobSetting,
  ScenarioStep,
  Scenario,
  ScenarioDescription,
} from "../experiment";
import { hasFailed, type CommandLog } from "./command-log";
import { MAX_REQUEST_RATE } from "./workload-faults";
import { replacedCount, rolloutStateOf, type RolloutState } from "./rollout-state";

type Verdict = Pick<ScenarioResult, "strip" | "finding" | "grounds" | "least" | "worstAt" | "undone">;

export const notRun = (reason: FindingReason): Verdict => ({
  strip: [],
  finding: { key: "not-run", values: {} },
  grounds: [reason],
  least: {},
  worstAt: 0,
});

/** Settings in the pod template, which only new pods get. */
const TEMPLATE_KNOBS: ReadonlySet<Knob> = new Set([
  "tolerationSeconds",
  "periodSeconds",
  "terminationGracePeriodSeconds",
]);

function requestFailure({ errors: [text], pendingRequests, applied }: CommandLog): FindingReason | undefined {
  if (text !== undefined) return { key: "command-failed", values: { text } };
  if (pendingRequests > 0) return { key: "no-response", values: {} };
  return applied === 0 ? { key: "no-target", values: {} } : undefined;
}

function shellFailure({ lines }: CommandLog): FindingReason | undefined {
  const line = lines.find(hasFailed);
  return line && { key: "command-failed", values: { text: line.lastError || `exit ${line.code}` } };
}

function strategyBlock({
  isPaused,
  isOnDelete,
  partition,
  replicas = 1,
}: RolloutState): FindingReason | undefined {
  if (isPaused) return { key: "paused", values: {} };
  if (isOnDelete) return { key: "on-delete", values: {} };
  return partition > 0 && partition >= replicas ? { key: "partition", values: { partition } } : undefined;
}

/** Returns why a setting is not in effect after it has had time to settle. */
export function settingFailure(
  { knob, value }: KnobSetting,
  log: CommandLog,
  before: RolloutState,
  after: RolloutState,
): FindingReason | undefined {
  const { replicas = value, partition } = after;
  const failure = requestFailure(log);
  if (failure !== undefined) return failure;
  if (knob === "replicas" && replicas !== value) return { key: "rescaled", values: { replicas } };
  if (!TEMPLATE_KNOBS.has(knob)) return undefined;
  if (partition > 0) return { key: "partition", values: { partition } };
  return (
    strategyBlock(after) ??
    (replacedCount(before, after) > 0 ? undefined : { key: "not-applied", values: {} })
  );
}

/** The workload whose pods the scenario replaces, if any. */
export const rolloutTarget = (what: ScenarioDescription): string | undefined =>
  what.key === "restart" || (what.key === "set" && what.fate === "renewed") ? what.workload : undefined;

function isInEffect({ kernel, machines }: Cluster, step: ScenarioStep): boolean {
  if (!("command" in step))
    return step.fate === "rushed" && machines.users.control.requestsPerSecond >= MAX_REQUEST_RATE;
  const { command } = step;
  if (command.type === "power-off") return kernel.network.hosts.get(command.host)?.powered === false;
  return (
    command.type === "fault" &&
    command.on &&
    kernel.faults.active.some(({ fault, target }) => fault === command.fault && target === command.target)
  );
}

/** Returns why a scenario cannot run, if that is known before it starts. */
export function preconditionFailure(
  cluster: Cluster,
  { steps }: Scenario,
  rollout: RolloutState | undefined,
): FindingReason | undefined {
  if (steps.length > 0 && steps.every((step) => isInEffect(cluster, step)))
    return { key: "already-so", values: {} };
  return rollout && strategyBlock(rollout);
}

function rolloutFailure(
  log: CommandLog,
  before: RolloutState,
  after: RolloutState,
  verdict: Verdict,
): FindingReason | undefined {
  const isRunning = log.lines.some(({ code }) => code === undefined);
  if (after.restartedAt === before.restartedAt)
    return shellFailure(log) ?? { key: isRunning ? "no-response" : "none-replaced", values: {} };
  // An accepted rollout that hangs is a finding.
  return verdict.undone || replacedCount(before, after) > 0
    ? undefined
    : { key: "none-replaced", values: {} };
}

/** Returns why a finished scenario did not inject its fault. `before` is the initial state of its rollout target. */
export function injectionFailure(
  cluster: Cluster,
  { what, steps }: Scenario,
  log: CommandLog,
  before: RolloutState | undefined,
  verdict: Verdict,
): FindingReason | undefined {
  if (steps.length === 0) return undefined;
  // A lesson's command may fail because of the damage that an earlier one did.
  if (what.key === "told")
    return verdict.finding.key === "nothing" ? (requestFailure(log) ?? shellFailure(log)) : undefined;
  const failure = requestFailure(log);
  if (failure !== undefined) return failure;
  if (before !== undefined && "workload" in what)
    return rolloutFailure(log, before, rolloutStateOf(cluster, what.workload), verdict);
  if (verdict.undone || Object.values(verdict.least).includes(0)) return undefined;
  // Any remaining shell command is a drain. kubectl goes on after a refused cordon, so evicted pods may return.
  const { nodes } = cluster.recorded;
  const drained = what.key === "drain" ? [nodes.get(what.host)] : [...nodes.values()];
  const cordoned = drained.filter((node) => node === undefined || node.spec.unschedulable);
  return cordoned.length < log.lines.length ? { key: "not-cordoned", values: {} } : undefined;
}

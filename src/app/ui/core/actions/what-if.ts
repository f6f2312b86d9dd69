/** The "What if" actions. The scenario store is loaded lazily. */
import type { Knob, Scenario } from "../../../../engine/scenarios/experiment";
import type { Question } from "../../../../engine/scenarios/questions";
import { ROLLOUT_KINDS } from "../../../../shared/kubernetes/kubectl-rollout";
import { text } from "../../../i18n/text";
import { followsClass } from "../session/classes";
import type { BreakQuestion } from "../session/scenarios";
import { closeLayer, isLayerOpen } from "../navigation/navigation";
import { hostOf } from "./host-actions";
import { attempt } from "./requests";
import type { Action, ActionContext } from "./types";

const load = () => import("../session/scenarios");

export const openWhatIf = (subject: Question | Knob, workload?: string): void =>
  attempt(
    text.top.whatIf,
    load().then(({ openWhatIf }) => openWhatIf(subject, workload)),
  );

/**
 * Shows the result of each answer to a question about what to break.
 * @param isWanted checked after loading, in case the user has moved on
 */
export const runBreakScenarios = (
  breaking: BreakQuestion,
  scenarios: readonly Scenario[],
  isWanted: () => boolean,
): void =>
  attempt(
    text.top.whatIf,
    load().then(({ openBreakQuestion }) => (isWanted() ? openBreakQuestion(breaking, scenarios) : undefined)),
  );

export const whatIfAction: Action = {
  id: "what-if",
  group: "time",
  keys: ["Q"],
  label: () => text.top.whatIf,
  enabled: () => !followsClass(),
  perform: () => (isLayerOpen("what-if") ? closeLayer("what-if") : openWhatIf("lose worker")),
};

/** Kinds that have replica count scenarios. */
const SCALABLE_KINDS = new Set(["Deployment", "StatefulSet"]);

/** Returns a function that opens the entity's scenarios; undefined if it has none. */
function openerFor(context: ActionContext): (() => void) | undefined {
  const host = hostOf(context);
  if (host?.node !== undefined)
    return () => openWhatIf(host.kind === "master" ? "lose master" : "lose worker");
  const { entity, scene } = context;
  const workload = entity?.kind === "workload" ? scene?.workloads[entity.id] : undefined;
  return workload && SCALABLE_KINDS.has(workload.kind)
    ? () => openWhatIf("replicas", workload.id)
    : undefined;
}

/** "What if" in an entity's context menu. */
export const whatIfOfAction: Action = {
  id: "what-if-of",
  group: "selected",
  label: () => text.top.whatIf,
  shown: (context) => openerFor(context) !== undefined,
  enabled: () => !followsClass(),
  perform: (context) => openerFor(context)?.(),
};

const kindOf = ({ entity, scene }: ActionContext): string =>
  (entity?.kind === "workload" && scene?.workloads[entity.id]?.kind) || "";

/** Opens the scenarios for a rolling restart, which can stall even without a failure. */
export const whatIfRestartAction: Action = {
  id: "what-if-restart",
  group: "selected",
  label: () => text.top.whatIfRestart,
  shown: (context) => ROLLOUT_KINDS.has(kindOf(context)),
  enabled: () => !followsClass(),
  perform: () => openWhatIf("restart workload"),
};

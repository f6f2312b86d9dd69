/** Plays a case through the menus, repairs it, and returns what the page got wrong. */
import { captionToString } from "../../../app/i18n/captions";
import { problemText } from "../../../app/i18n/problems";
import { recoveryActions } from "../../../app/ui/core/actions/fault-actions";
import type { Action } from "../../../app/ui/core/actions/types";
import type { Entity } from "../../../app/ui/core/navigation/entity-mark";
import { brokenBy, isDrain, type Broken } from "./broken";
import type { Case, Failure } from "./cases";
import { diagnosisErrors, isOfMachine } from "./diagnosis-errors";
import { Stage } from "./stage";

/** Disk pressure and the longest back-off each last five minutes. */
const RECOVERY_SECONDS = 420;
/** A conclusion comes within this time after the last problem. */
const CLOSING_SECONDS = 15;

const ENDINGS: ReadonlySet<string> = new Set([
  "recovered",
  "node-uncordoned",
  "deployments-done",
  "workloads-settled",
]);

type Repair = readonly [Action, Entity | null];

/** The repair that the page offers for a failure: its button, or an item in the menu of its part. */
function repairsOf(stage: Stage, { command, parts }: Broken): Repair[] {
  const { scene } = stage;
  const item = (id: string, host: string): Repair[] => {
    const entity: Entity = { kind: "host", id: host };
    return stage.menuOf(entity).flatMap((action): Repair[] => (action.id === id ? [[action, entity]] : []));
  };
  const [part = ""] = parts;
  const powerOn = parts.flatMap((id) => (scene.hosts[id]?.powered === false ? item("power", id) : []));
  if (command.type === "power-off") return powerOn;
  if (command.type === "cut") return item("heal", part);
  if (command.type === "cloud-outage") return scene.cloud.up ? [] : item("cloud-outage", part);
  if (command.type === "shell")
    return scene.hosts[part]?.node?.schedulable === false ? item("cordon", part) : [];
  const [button] = recoveryActions(scene);
  return button ? [[button, null]] : powerOn;
}

/** Empty if an earlier failure has made this one impossible. */
function cause(stage: Stage, { action, entity }: Failure): Broken[] {
  const { scene } = stage;
  const item = stage
    .menuOf(entity)
    .find(({ id, harms }) => id === action && harms?.({ scene, entity }) !== undefined);
  return (item ? stage.perform(item, entity) : []).map((command) => brokenBy(command, entity.id, scene));
}

function* repair(stage: Stage, broken: Broken): Generator<string> {
  for (const [action, entity] of repairsOf(stage, broken)) {
    if (stage.perform(action, entity).length === 0) yield `advice: ${action.id} is refused`;
    stage.wait(2);
  }
}

const problemsText = ({ scene }: Stage): string =>
  scene.problems.map((problem) => `${problem.key} "${problemText(problem)}"`).join(", ");

function* recoveryErrors(stage: Stage, all: readonly Broken[]): Generator<string> {
  const [drains, faults] = [all.filter(isDrain), all.filter((broken) => !isDrain(broken))];
  // A repair can uncover the other failure, so each gets a second turn.
  for (const broken of [...faults, ...faults]) yield* repair(stage, broken);
  for (const drain of drains) {
    if (!stage.waitUntil(() => !stage.scene.problems.some(isOfMachine), CLOSING_SECONDS, RECOVERY_SECONDS))
      yield `advice: the repair does not end ${problemsText(stage)}`;
    yield* repair(stage, drain);
  }
  if (!stage.waitUntil(() => stage.scene.problems.length === 0, CLOSING_SECONDS, RECOVERY_SECONDS)) {
    yield `recovery: ${problemsText(stage)}`;
    return;
  }
  const { beat } = stage.scene;
  if (faults.length > 0 && !stage.shownBeats.has("recovered"))
    yield "ending: nothing says what has recovered";
  if (!beat || !ENDINGS.has(beat.key) || "remaining" in beat.values)
    yield `ending: ${beat ? `${beat.key} "${captionToString(beat)}"` : "none"}`;
}

export function play({ config, failures, gap, hold, repairsLastFirst }: Case): string[] {
  const stage = new Stage(config);
  const errors: string[] = [];
  const all: Broken[] = [];
  for (const [index, failure] of failures.entries()) {
    all.push(...cause(stage, failure));
    if (all.length === 0) return [`refused: ${failure.action} ${failure.entity.id}`];
    stage.wait(index === failures.length - 1 ? hold : gap);
    errors.push(...diagnosisErrors(stage, all));
  }
  return [...new Set([...errors, ...recoveryErrors(stage, repairsLastFirst ? all.toReversed() : all)])];
}

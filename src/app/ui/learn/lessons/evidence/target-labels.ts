/** Names a step's targets for screen readers. */
import type { Target } from "../../../../lessons/format/target";
import { withNames, type Names } from "../../../../lessons/judge/check-evaluator";
import { allActions, contextOf } from "../../../core/actions/registry";
import type { ActionContext } from "../../../core/actions/types";
import { currentScene } from "../../../core/scene/cluster-store";
import { lessonMessages } from "../messages";
import { locate } from "../../../core/navigation/locate";

function labelOf(target: Target, context: ActionContext): string {
  const { targets, onMachine, unnamedButton } = lessonMessages().evidence;
  if (target.kind === "component") {
    const { component, loop, host } = target.place;
    const name = loop ?? component;
    return host === undefined ? name : onMachine(name, host);
  }
  if (target.kind !== "action") return targets[target.kind]("name" in target ? target.name : "");
  const action = allActions().find(({ id }) => id === target.name);
  return action ? targets.action((action.main ?? action.label)(context)) : unnamedButton;
}

/** A button has the label that it shows once the first target is selected. */
export function targetLabels(targets: readonly Target[], names: Names): string {
  const scene = currentScene();
  const [subject = null] = scene
    ? targets.flatMap((target) => locate(target, scene, (name) => withNames(name, names)).entities)
    : [];
  return targets.map((target) => withNames(labelOf(target, contextOf(subject)), names)).join(", ");
}

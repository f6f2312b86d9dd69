/** Chooses the buttons that release, roll back and autoscale a workload, and those of them that fold into a menu. */
import { text } from "../../../i18n/text";
import type { WorkloadView } from "../../../worker/protocol/protocol";
import * as actions from "../../core/actions/rollout-actions";
import type { Action, ActionContext } from "../../core/actions/types";
import { widthOf } from "../shared/kit/text";

export interface ReleaseButton {
  /** Its `data-action`. */
  readonly id: string;
  readonly action: Action;
  /** The longest first. */
  readonly labels: readonly string[];
  readonly isPressed?: boolean;
}

export interface ShownButton extends ReleaseButton {
  readonly label: string;
}

/** A button's padding and gap, a check mark, and the menu's button, in em. */
const WIDTH = { button: 1.5, check: 1.2, menu: 2.1 };

/** From left to right. Those that appear later stand on the left, so that no button moves under the pointer. */
export function releaseButtonsOf(workload: WorkloadView, context: ActionContext): readonly ReleaseButton[] {
  const { rollback, version, autoscaler, container } = workload;
  const { release } = text;
  const button = (id: string, action: Action, ...short: string[]): ReleaseButton => ({
    id,
    action,
    labels: [action.label(context), ...short],
  });
  const next = actions.releaseAction.shown?.(context)
    ? button("release", actions.releaseAction)
    : { id: "release", action: actions.setImageAction, labels: [release.other] };
  const all = [
    // The hook is of interest once there has been a release.
    (rollback ?? version) && button("toggle-pre-stop", actions.preStopAction),
    rollback && button("roll-back", actions.rollbackAction, text.menu.rolloutUndo),
    next,
    button("release-broken", actions.releaseBrokenAction, release.brokenShort),
    {
      id: "toggle-autoscaler",
      action: actions.autoscalerAction,
      labels: [release.autoscale],
      isPressed: autoscaler !== undefined,
    },
  ];
  return container ? all.flatMap((one) => (one?.action.shown?.(context) ? one : [])) : [];
}

/** The ids, from the one that is most likely needed next. A rollout needs the room, and folds the others. */
function prioritiesOf({ rolling, rollback, autoscaler }: WorkloadView): readonly string[] {
  const pressed = autoscaler ? ["toggle-autoscaler"] : [];
  if (rolling && rollback) return ["roll-back", ...pressed];
  return [
    ...new Set([
      ...pressed,
      "release",
      "roll-back",
      "release-broken",
      "toggle-autoscaler",
      "toggle-pre-stop",
    ]),
  ];
}

/**
 * Shortens labels before it folds a button. The first by priority, or else the menu, may exceed `width`
 * up to `maxWidth`. Both are in em.
 */
export function fitButtons(
  workload: WorkloadView,
  buttons: readonly ReleaseButton[],
  width: number,
  maxWidth = Infinity,
): { readonly shown: readonly ShownButton[]; readonly folded: readonly ReleaseButton[] } {
  const ranked = prioritiesOf(workload).flatMap((id) => buttons.find((one) => one.id === id) ?? []);
  let shown: ShownButton[] = [];
  let needed = 0;
  for (let count = ranked.length; count > 0; count--) {
    const kept = buttons.filter((one) => ranked.slice(0, count).includes(one));
    const menu = count < buttons.length ? WIDTH.menu : 0;
    // Roll back keeps its target's name for as long as it can.
    for (const shortened of [[], ["release-broken"], ...(count === 1 ? [["roll-back"]] : [])]) {
      shown = kept.map((one) => ({
        ...one,
        label: one.labels.at(shortened.includes(one.id) ? -1 : 0) ?? "",
      }));
      const widths = shown.map(({ label, isPressed }) => widthOf(label) + (isPressed ? WIDTH.check : 0));
      needed = widths.reduce((sum, one) => sum + one + WIDTH.button, menu);
      if (needed <= width) return { shown, folded: buttons.filter((one) => !kept.includes(one)) };
    }
  }
  if (needed > maxWidth) return { shown: [], folded: maxWidth < WIDTH.menu ? [] : buttons };
  return { shown, folded: buttons.filter(({ id }) => id !== shown[0]?.id) };
}

/**
 * Maps key presses to actions, and lists them for the help. Shortcuts are off while typing, and buttons keep Space
 * and Enter. An open terminal gets all typing keys regardless of focus.
 */
import { text } from "../../../i18n/text";
import { keyText } from "../../../i18n/views";
import { listsOf, useCluster } from "../scene/cluster-store";
import { getLayer, isLayerOpen, select } from "../navigation/navigation";
import { useUi } from "../settings/ui-store";
import { focusEntity } from "../navigation/entity-mark";
import { hasSteps } from "../playback/tracks";
import { performByKey } from "./confirmation";
import { globalActions, terminalAction } from "./global-actions";
import { fullScreenAction, insideKeyActions, presentActions, stepKeyActions } from "./present";
import { scaleDownAction, scaleUpAction } from "./pod-actions";
import { actionsFor, allActions, contextOf, isEnabled, perform } from "./registry";
import type { Action, ActionContext } from "./types";

export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
}

/** Maps `KeyboardEvent.key` to the names that actions use. + is usually typed without Shift. */
const KEY_ALIASES: Readonly<Record<string, string | undefined>> = {
  " ": "Space",
  "=": "+",
  ArrowLeft: "←",
  ArrowRight: "→",
  Escape: "Esc",
};

const nameOf = (key: string): string => KEY_ALIASES[key] ?? (key.length === 1 ? key.toUpperCase() : key);

const withKey = (actions: readonly Action[], key: string): Action | undefined =>
  actions.find(({ keys }) => keys?.includes(key));

/** Single-character shortcuts. They can be disabled, for dictation or to avoid accidental presses. */
const SINGLE_CHARACTER = /^(?:Shift\+)?[^←→]$|^1–9$/;

export const isShortcutDisabled = (key: string): boolean =>
  !useUi.getState().singleKeys && SINGLE_CHARACTER.test(key);

/** Characters and line-editing keys. Input methods start with `Dead` or `Process`. */
const TYPING_KEY = /^(?:.|Enter|Backspace|Delete|Home|End|Arrow\w+|Dead|Process)$/su;

/** True if the press goes to the open terminal although something else has focus. */
export function isForTerminal({ key, ctrlKey, metaKey, altKey }: KeyPress): boolean {
  const { present } = useUi.getState();
  const { tab, demonstrating } = getLayer("dock") ?? {};
  if (tab !== "kubectl" || terminalAction.keys?.includes(key)) return false;
  if (demonstrating && (key === " " || (present && withKey(presentActions, nameOf(key))))) return false;
  // AltGr sets both Ctrl and Alt, and types characters. Ctrl+C and Ctrl+V also go to the terminal.
  const command = metaKey || ctrlKey !== altKey;
  return command ? /^[cv]$/i.test(key) && !altKey : TYPING_KEY.test(key);
}

/** The enabled item of an open menu that has this shortcut. */
export function menuActionForKey(
  press: KeyPress,
  rows: readonly Action[],
  context: ActionContext,
): Action | undefined {
  const key = nameOf(press.key);
  if (press.altKey || press.ctrlKey || press.metaKey || isShortcutDisabled(key)) return undefined;
  const row = withKey(rows, key);
  return row && isEnabled(row, context) ? row : undefined;
}

/** Runs the shortcut of an item, marked with `data-action`, in an open bar menu. @returns whether there is one */
export function performMenuShortcut(press: KeyPress & { readonly currentTarget: Element }): boolean {
  const listed = globalActions().filter(({ id }) =>
    press.currentTarget.querySelector(`[data-action="${id}"]`),
  );
  // Home and the arrow keys navigate the menu.
  const action = press.key.length === 1 ? menuActionForKey(press, listed, contextOf()) : undefined;
  if (action) perform(action);
  return action !== undefined;
}

/** Ctrl+Z or Cmd+Z. With Shift it means redo, and with Alt it may be AltGr. */
export const isUndoChord = ({ key, ctrlKey, metaKey, altKey, shiftKey }: KeyPress): boolean =>
  nameOf(key) === "Z" && (ctrlKey || metaKey) && !shiftKey && !altKey;

/** The action that a key press triggers in the current state. */
export function actionForKey(press: KeyPress): Action | undefined {
  const key = nameOf(press.key);
  const { present, resumable } = useUi.getState();
  if (press.ctrlKey || press.metaKey)
    return key === "Z" && !isUndoChord(press) ? undefined : withKey(globalActions(), `Ctrl+${key}`);
  if (press.altKey || isShortcutDisabled(key)) return undefined;
  if (key === "F5") return present || resumable ? fullScreenAction : undefined;
  const first = press.shiftKey
    ? withKey(globalActions(), `Shift+${key}`)
    : (hasSteps() && withKey(isLayerOpen("inside") ? insideKeyActions : stepKeyActions, key)) ||
      (present && withKey(presentActions, key));
  // + and − also work without a selection.
  const anywhere = [...globalActions(), scaleUpAction, scaleDownAction];
  return first || (withKey(anywhere, key) ?? withKey(actionsFor(contextOf()), key));
}

function selectNode(position: number): void {
  const { masters, workers } = listsOf(useCluster.getState());
  const host = [...masters, ...workers][position];
  if (host === undefined) return;
  const entity = { kind: "host", id: host } as const;
  select(entity);
  focusEntity(entity);
}

/** @returns whether the press was handled */
export function pressKey(press: KeyPress): boolean {
  const { key, ctrlKey, metaKey, altKey } = press;
  // Swallow text typed for the palette or a slide's editor while it loads.
  if ((isLayerOpen("palette") || isLayerOpen("replay")) && key.length === 1 && !ctrlKey && !metaKey)
    return true;
  if (isForTerminal(press)) return false;
  if (/^[1-9]$/.test(key) && !ctrlKey && !metaKey && !altKey && !isShortcutDisabled(key)) {
    selectNode(Number(key) - 1);
    return true;
  }
  const action = actionForKey(press);
  if (action) performByKey(action, contextOf());
  return action !== undefined;
}

/** One row of the shortcut help. */
export interface KeyRow {
  readonly id: string;
  readonly keys: readonly string[];
  readonly label: string;
}

const rowsOf = (
  actions: readonly Action[],
  keysOf: (key: string) => readonly string[] = (key) => [key],
): readonly KeyRow[] =>
  actions.flatMap(({ id, keys = [], label }) => {
    const shown = keys.flatMap(keysOf).filter((key) => !isShortcutDisabled(key));
    return shown.length === 0 ? [] : [{ id, keys: shown, label: label(contextOf(null)) }];
  });

/** A letter or arrow that projector mode overrides stays available with Shift, unless that is taken. */
function keysWhilePresenting(key: string): readonly string[] {
  if (!withKey(presentActions, key)) return [key];
  // It means the same in both modes.
  if (key === "←") return [];
  const shifted = `Shift+${key}`;
  return /^[A-Z→]$/.test(key) && !withKey(globalActions(), shifted) ? [shifted] : [];
}

export const presentingKeys = (): readonly KeyRow[] => rowsOf(presentActions);

/** Help rows for the general shortcuts. While presenting, overridden keys are shifted or omitted. */
export const generalKeys = (presenting: boolean): readonly KeyRow[] => [
  ...rowsOf(allActions(), presenting ? keysWhilePresenting : undefined),
  ...(isShortcutDisabled("1–9") ? [] : [{ id: "select-node", keys: ["1–9"], label: text.help.selectNode }]),
];

/** The display text of an action's shortcut; "" for none. */
export const keyOf = ({ keys = [] }: Action): string =>
  keyText(keys.find((key) => !isShortcutDisabled(key)) ?? "");

/** Appends an action's first shortcut to a button label, and the one with Ctrl if it has both. */
export function labelWithKey(label: string, id: string): string {
  const { keys = [] } = [...globalActions(), ...presentActions].find((action) => action.id === id) ?? {};
  const enabled = keys.filter((one) => !isShortcutDisabled(one));
  const key = keyText(enabled.filter((one, index) => index === 0 || one.startsWith("Ctrl+")).join(", "));
  return key === "" ? label : `${label} (${key})`;
}

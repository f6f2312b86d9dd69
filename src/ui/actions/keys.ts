/**
 * Keys: a press means the action that names its key, and help lists the same names. Off while typing; buttons keep
 * Space and Enter for themselves. What a line has in it belongs to an open terminal, whatever has the focus.
 */
import { text } from "../i18n/text";
import { keyText } from "../i18n/views";
import { listsOf, useCluster } from "../store/cluster-store";
import { hasSteps, useInside } from "../store/inside";
import { select, useUi } from "../store/ui-store";
import { focusEntity } from "../store/entity-mark";
import { performByKey } from "./ask-first";
import { globalActions, terminalAction } from "./global-actions";
import { insideKeyActions, presentActions, stepKeyActions } from "./present";
import { scaleDownAction, scaleUpAction } from "./pod-actions";
import { actionsFor, allActions, contextOf, isEnabled } from "./registry";
import type { Action, ActionContext } from "./types";

export interface KeyPress {
  readonly key: string;
  readonly ctrlKey: boolean;
  readonly metaKey: boolean;
  readonly altKey: boolean;
  readonly shiftKey: boolean;
}

/** Keys that the browser calls otherwise than the actions do; + is mostly typed without Shift. */
const NAMES: Readonly<Record<string, string | undefined>> = {
  " ": "Space",
  "=": "+",
  ArrowLeft: "←",
  ArrowRight: "→",
  Escape: "Esc",
};

const nameOf = (key: string): string => NAMES[key] ?? (key.length === 1 ? key.toUpperCase() : key);

/** + and − mean something with nothing selected, too. */
const anywhere: readonly Action[] = [...globalActions, scaleUpAction, scaleDownAction];

const withKey = (actions: readonly Action[], key: string): Action | undefined =>
  actions.find(({ keys }) => keys?.includes(key));

/** Keys of one sign, as help writes them. Whoever dictates, or presses keys by mistake, can switch them off. */
const SINGLE = /^(?:Shift\+)?[^←→]$|^1–9$/;

export const isOff = (key: string): boolean => !useUi.getState().singleKeys && SINGLE.test(key);

/** What a line is typed with, beside its signs. Input methods begin with a key that has no sign yet. */
const TYPED = /^(?:.|Enter|Backspace|Delete|Home|End|Arrow\w+|Dead|Process)$/su;

/** Does a press go into the open terminal, though something else has the focus? */
export function isForTerminal({ key, ctrlKey, metaKey, altKey }: KeyPress): boolean {
  const { dock, present, demonstrating } = useUi.getState();
  if (dock !== "kubectl" || terminalAction.keys?.includes(key)) return false;
  if (demonstrating && (key === " " || (present && withKey(presentActions, nameOf(key))))) return false;
  // AltGr is both, and writes signs. To stop what runs and to paste are the terminal's, too.
  const command = metaKey || ctrlKey !== altKey;
  return command ? /^[cv]$/i.test(key) && !altKey : TYPED.test(key);
}

/** In an open menu a key does what the row says that shows it. */
export function rowOf(press: KeyPress, rows: readonly Action[], context: ActionContext): Action | undefined {
  const key = nameOf(press.key);
  if (press.altKey || press.ctrlKey || press.metaKey || isOff(key)) return undefined;
  const row = withKey(rows, key);
  return row && isEnabled(row, context) ? row : undefined;
}

/** The action that a press means at this moment. */
export function meaningOf(press: KeyPress): Action | undefined {
  const key = nameOf(press.key);
  if (press.ctrlKey || press.metaKey) return withKey(globalActions, `Ctrl+${key}`);
  if (press.altKey || isOff(key)) return undefined;
  const first = press.shiftKey
    ? withKey(globalActions, `Shift+${key}`)
    : (hasSteps() && withKey(useInside.getState().place ? insideKeyActions : stepKeyActions, key)) ||
      (useUi.getState().present && withKey(presentActions, key));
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

/** @returns whether the press meant something */
export function pressKey(press: KeyPress): boolean {
  const { key, ctrlKey, metaKey, altKey } = press;
  // Typed for the palette, which is still on its way.
  if (useUi.getState().palette && key.length === 1 && !ctrlKey && !metaKey) return true;
  if (isForTerminal(press)) return false;
  if (/^[1-9]$/.test(key) && !ctrlKey && !metaKey && !altKey && !isOff(key)) {
    selectNode(Number(key) - 1);
    return true;
  }
  const action = meaningOf(press);
  if (action) performByKey(action, contextOf());
  return action !== undefined;
}

/** A line of help. */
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
    const shown = keys.flatMap(keysOf).filter((key) => !isOff(key));
    return shown.length === 0 ? [] : [{ id, keys: shown, label: label(contextOf(null)) }];
  });

/** A key that presenting takes away: letters and arrows go on meaning the same with Shift, unless that is taken. */
function besidesPresenting(key: string): readonly string[] {
  if (!withKey(presentActions, key)) return [key];
  const shifted = `Shift+${key}`;
  return /^[A-Z←→]$/.test(key) && !withKey(globalActions, shifted) ? [shifted] : [];
}

export const presentingKeys = (): readonly KeyRow[] => rowsOf(presentActions);

/** What the keys do that mean nothing else while presenting, or all of them. */
export const generalKeys = (presenting: boolean): readonly KeyRow[] => [
  ...rowsOf(allActions, presenting ? besidesPresenting : undefined),
  ...(isOff("1–9") ? [] : [{ id: "select-node", keys: ["1–9"], label: text.help.selectNode }]),
];

/** The key by which an action can be done, as it is written on keyboards; "" for none. */
export const keyOf = ({ keys = [] }: Action): string => keyText(keys.find((key) => !isOff(key)) ?? "");

/** What a button is called that does what a key does, too. */
export function labelWithKey(label: string, id: string): string {
  const key = [...globalActions, ...presentActions]
    .filter((action) => action.id === id)
    .map(keyOf)
    .join("");
  return key === "" ? label : `${label} (${key})`;
}

/** Digits followed by Enter jump to a slide of the presented deck. */
import { isForTerminal, isShortcutDisabled, type KeyPress } from "../../core/actions/keys";
import { LAYER_RULES } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { trackAt } from "../../core/playback/tracks";
import { slideNumberTyped, useUi } from "../../core/settings/ui-store";

const MAX_DIGITS = 3;

function isForOthers(press: KeyPress, isInField: boolean): boolean {
  const { layers } = useNavigation.getState();
  const dialog = layers.findLast(({ name }) => LAYER_RULES[name].level === "dialog");
  return dialog ? dialog.name !== "overview" : isInField || isForTerminal(press) || isShortcutDisabled("1");
}

/** @returns undefined if the key is no part of the entry */
function digitsAfter(digits: string, key: string): string | undefined {
  if (/^\d$/.test(key)) return (digits + key).slice(-MAX_DIGITS);
  if (digits === "") return undefined;
  if (key === "Backspace") return digits.slice(0, -1);
  return key === "Enter" || key === "Escape" ? "" : undefined;
}

/** @returns whether the key belongs to a slide's number */
export function enterSlideNumber(press: KeyPress, isInField: boolean): boolean {
  const { present, slideNumber } = useUi.getState();
  const jumpTo = present && (trackAt("slide") ?? trackAt("deck"))?.jumpTo;
  if (!jumpTo) return false;
  const { digits } = slideNumber;
  const next = isForOthers(press, isInField) ? undefined : digitsAfter(digits, press.key);
  if (next || digits) slideNumberTyped(next ?? "");
  if (next !== undefined && press.key === "Enter") jumpTo(Number(digits) - 1);
  return next !== undefined;
}

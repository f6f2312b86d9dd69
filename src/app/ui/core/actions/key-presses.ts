/** Test helpers that build key presses. */
import type { KeyPress } from "./keys";

export const press = (key: string, more: Partial<KeyPress> = {}): KeyPress => ({
  key,
  ctrlKey: false,
  metaKey: false,
  altKey: false,
  shiftKey: false,
  ...more,
});

/** Maps key names in the help to `KeyboardEvent.key`. */
const EVENT_KEYS: Readonly<Record<string, string>> = {
  Space: " ",
  "←": "ArrowLeft",
  "→": "ArrowRight",
  Esc: "Escape",
};

/** Parses a shortcut as the help shows it: "K", "Shift+→". */
export function pressOf(shown: string): KeyPress {
  const [key = "", modifier] = shown === "+" ? ["+"] : shown.split("+").toReversed();
  return press(EVENT_KEYS[key] ?? key, { ctrlKey: modifier === "Ctrl", shiftKey: modifier === "Shift" });
}

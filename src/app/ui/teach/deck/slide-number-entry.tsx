/** Digits followed by Enter jump to a slide. The digits so far are shown. */
import { useEffect, useState, type ReactNode } from "react";
import { createPortal } from "react-dom";
import { deckMessages } from "../../../i18n/deck";
import { isForTerminal, isShortcutDisabled } from "../../core/actions/keys";
import { FloatingCard } from "../../core/components/card";
import { isTyping } from "../../core/hooks/focus";
import { LAYER_RULES } from "../../core/navigation/layers";
import { useNavigation } from "../../core/navigation/navigation";
import { useUi } from "../../core/settings/ui-store";
import { jumpTo } from "./presentation";

const MAX_DIGITS = 3;
/** A stray digit must not turn a much later Enter into a jump. */
const TIMEOUT_MS = 5000;

function isForOthers(event: KeyboardEvent): boolean {
  const { target, ctrlKey, metaKey, altKey } = event;
  const { layers } = useNavigation.getState();
  const dialog = layers.findLast(({ name }) => LAYER_RULES[name].level === "dialog");
  if (ctrlKey || metaKey || altKey || useUi.getState().blackout) return true;
  if (dialog) return dialog.name !== "overview";
  return isForTerminal(event) || isShortcutDisabled("1") || (target instanceof Element && isTyping(target));
}

/** @returns undefined if the key is no part of the entry */
function digitsAfter(digits: string, key: string): string | undefined {
  if (/^\d$/.test(key)) return (digits + key).slice(-MAX_DIGITS);
  if (digits === "") return undefined;
  if (key === "Backspace") return digits.slice(0, -1);
  return key === "Enter" || key === "Escape" ? "" : undefined;
}

export function SlideNumberEntry(): ReactNode {
  const [shown, setShown] = useState("");
  useEffect(() => {
    let digits = "";
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (next: string): void => {
      setShown((digits = next));
      clearTimeout(timer);
      if (next) timer = setTimeout(() => show(""), TIMEOUT_MS);
    };
    const onKey = (event: KeyboardEvent): void => {
      // Some keyboards need Shift for digits.
      if (event.key === "Shift") return;
      const next = isForOthers(event) ? undefined : digitsAfter(digits, event.key);
      if (next !== undefined) {
        event.preventDefault();
        event.stopPropagation();
        if (event.key === "Enter") void jumpTo(Number(digits) - 1);
      }
      show(next ?? "");
    };
    addEventListener("keydown", onKey, true);
    return () => {
      removeEventListener("keydown", onKey, true);
      clearTimeout(timer);
    };
  }, []);
  return (
    shown !== "" &&
    createPortal(
      <FloatingCard className="fixed top-3 right-3 z-60 p-3 text-[20px]" role="status">
        {deckMessages().overview.jump(shown)}
      </FloatingCard>,
      document.body,
    )
  );
}

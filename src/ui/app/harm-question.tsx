/**
 * Confirms a destructive shortcut. Typing outside the terminal may open it by accident, so neither a character nor
 * Enter alone confirms.
 */
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { answerAsked, useAsked } from "../actions/ask-first";
import { Button } from "../components/button";
import { useFocusBack } from "../hooks/focus";
import { text } from "../i18n/text";
import { keyText } from "../i18n/views";

/** Tab cycles the buttons until a character is typed. After that, Tab is assumed to be shell completion. */
function keyHandler(panel: HTMLElement | null): (event: KeyboardEvent) => void {
  let isTyping = false;
  return (event) => {
    const { key, ctrlKey, metaKey, shiftKey } = event;
    const command = ctrlKey || metaKey;
    const buttons = [...(panel?.querySelectorAll("button") ?? [])];
    const at = buttons.findIndex((button) => button === document.activeElement);
    event.stopPropagation();
    // Let the browser handle its own shortcuts, and activate a focused button.
    if (command ? key !== "Enter" : at >= 0 && (key === "Enter" || key === " ")) return;
    event.preventDefault();
    if (key === "Escape") answerAsked(false);
    if (key === "Enter" && command) answerAsked(true);
    if (key.length === 1 && !event.repeat) isTyping = true;
    if (isTyping) panel?.focus();
    else if (key === "Tab") buttons.at(shiftKey ? Math.max(at, 0) - 1 : (at + 1) % buttons.length)?.focus();
  };
}

function Asking({ label, name }: { readonly label: string; readonly name: string }): ReactNode {
  const panel = useRef<HTMLDivElement>(null);
  useFocusBack();
  useEffect(() => {
    panel.current?.focus();
    const onKey = keyHandler(panel.current);
    const elsewhere = ({ target }: Event): void => {
      if (target instanceof Node && !panel.current?.contains(target)) answerAsked(false);
    };
    window.addEventListener("keydown", onKey, { capture: true });
    window.addEventListener("pointerdown", elsewhere, { capture: true });
    return () => {
      window.removeEventListener("keydown", onKey, { capture: true });
      window.removeEventListener("pointerdown", elsewhere, { capture: true });
    };
  }, []);
  return (
    <div
      ref={panel}
      tabIndex={-1}
      role="alertdialog"
      aria-label={`${name}: ${label}?`}
      aria-describedby="harm-typed"
      className="panel fixed left-1/2 top-14 z-50 grid w-[380px] max-w-[94vw] -translate-x-1/2 gap-3 p-4"
    >
      <p className="m-0 font-semibold">
        <span className="mono">{name}</span>: {label}?
      </p>
      <p id="harm-typed" className="m-0 text-mut">
        {text.ask.typed}
      </p>
      <div className="flex justify-end gap-2">
        <Button onClick={() => answerAsked(false)}>
          {text.ask.cancel} <kbd>{keyText("Esc")}</kbd>
        </Button>
        <Button tone="primary" onClick={() => answerAsked(true)}>
          {label} <kbd>{keyText("Ctrl+Enter")}</kbd>
        </Button>
      </div>
    </div>
  );
}

export function HarmQuestion(): ReactNode {
  const asked = useAsked((state) => state.asked);
  return asked && <Asking label={asked.action.label(asked.context)} name={asked.name} />;
}

/**
 * Confirms a destructive shortcut or button. Typing outside the terminal may open it by accident, so neither a
 * character nor Enter alone confirms.
 */
import { useEffect, useRef } from "react";
import type { ReactNode } from "react";
import { Button, ButtonRow } from "../../core/components/button";
import { PromptCard } from "../../core/components/card";
import { useRestoreFocus } from "../../core/hooks/focus";
import { text } from "../../../i18n/text";
import { keyText } from "../../../i18n/views";
import { closeLayer, getLayer } from "../../core/navigation/navigation";
import type { LayerOf } from "../../core/navigation/layers";

const cancel = (): void => closeLayer("confirmation");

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
    if (key === "Escape") cancel();
    if (key === "Enter" && command) getLayer("confirmation")?.confirm();
    if (key.length === 1 && !event.repeat) isTyping = true;
    if (isTyping) panel?.focus();
    else if (key === "Tab") buttons.at(shiftKey ? Math.max(at, 0) - 1 : (at + 1) % buttons.length)?.focus();
  };
}

export function ConfirmShortcut({ label, subject: name, hint, confirm }: LayerOf<"confirmation">): ReactNode {
  const panel = useRef<HTMLDivElement>(null);
  useRestoreFocus();
  useEffect(() => {
    panel.current?.focus();
    const onKey = keyHandler(panel.current);
    const onOutsidePress = ({ target }: Event): void => {
      if (target instanceof Node && !panel.current?.contains(target)) cancel();
    };
    window.addEventListener("keydown", onKey, { capture: true });
    window.addEventListener("pointerdown", onOutsidePress, { capture: true });
    return () => {
      window.removeEventListener("keydown", onKey, { capture: true });
      window.removeEventListener("pointerdown", onOutsidePress, { capture: true });
    };
  }, []);
  return (
    <PromptCard
      ref={panel}
      tabIndex={-1}
      role="alertdialog"
      aria-label={`${name}: ${label}?`}
      aria-describedby="harm-typed"
    >
      <p className="m-0 font-semibold">
        <span translate="no" className="mono">
          {name}
        </span>
        : {label}?
      </p>
      <p id="harm-typed" className="m-0 text-mut">
        {hint ?? text.prompts.typed}
      </p>
      <ButtonRow>
        <Button onClick={cancel}>
          {text.prompts.cancel} <kbd translate="no">{keyText("Esc")}</kbd>
        </Button>
        <Button tone="primary" data-action="confirm" onClick={confirm}>
          {label} <kbd translate="no">{keyText("Ctrl+Enter")}</kbd>
        </Button>
      </ButtonRow>
    </PromptCard>
  );
}

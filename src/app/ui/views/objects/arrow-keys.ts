import type { KeyboardEvent } from "react";
import { useUi } from "../../core/settings/ui-store";

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Focuses the nearest card in a direction. Presenter mode requires Shift, because clickers send plain arrows. */
export function onArrowKey(event: KeyboardEvent): void {
  const { key, target, currentTarget, shiftKey, altKey, ctrlKey, metaKey } = event;
  const direction = DIRECTIONS[key];
  if (!direction || !(target instanceof HTMLButtonElement) || altKey || ctrlKey || metaKey) return;
  if (shiftKey !== useUi.getState().present) return;
  event.preventDefault();
  const from = target.getBoundingClientRect();
  const others = [...currentTarget.querySelectorAll("button")].flatMap((button) => {
    const to = button.getBoundingClientRect();
    const [dx, dy] = [
      to.left + to.right - from.left - from.right,
      to.top + to.bottom - from.top - from.bottom,
    ];
    const ahead = dx * direction[0] + dy * direction[1];
    return ahead > 2 ? { button, distance: ahead + Math.abs(direction[0] === 0 ? 4 * dx : 1.5 * dy) } : [];
  });
  others.sort((a, b) => a.distance - b.distance)[0]?.button.focus();
}

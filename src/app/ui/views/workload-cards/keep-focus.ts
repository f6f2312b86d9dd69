/** Keeps the keyboard's focus among a workload's controls, which fold away as its state changes. */

/** For a focused control that matches the first selector, the second may take over. The first visible one does. */
const SUCCESSORS = [
  [".release-buttons *", ".primary[data-action=roll-back]"],
  [".release-buttons *", ".release-buttons button"],
  [".release-buttons *, .milestone, .bar-state", ".bar-state"],
  ["*", ".bar-name"],
] as const;

/** A ref that passes the focus on when the control that has it is removed or hidden. */
export function keepFocusInside(area: HTMLElement | null): (() => void) | undefined {
  if (!area) return undefined;
  let held: { readonly control: Element; readonly successors: readonly string[] } | undefined;

  const check = (): void => {
    if (!held) return;
    const { control, successors } = held;
    const active = document.activeElement;
    const isShown = control.checkVisibility();
    // An open menu has the focus on behalf of its button.
    if (isShown && (active === control || active?.closest("[role=menu]"))) return;
    held = undefined;
    observer.disconnect();
    if (isShown || (active !== control && active !== document.body)) return;
    successors
      .flatMap((selector) => [...area.querySelectorAll<HTMLElement>(selector)])
      .find((one) => one.checkVisibility())
      ?.focus({ preventScroll: true });
  };
  const observer = new MutationObserver(check);

  const hold = ({ target: control }: FocusEvent): void => {
    if (!(control instanceof Element)) return;
    held = { control, successors: SUCCESSORS.flatMap(([of, next]) => (control.matches(of) ? next : [])) };
    observer.observe(area, { subtree: true, childList: true, attributes: true });
  };
  const controller = new AbortController();
  area.addEventListener("focusin", hold, controller);
  area.addEventListener("focusout", () => queueMicrotask(check), controller);
  return () => {
    controller.abort();
    observer.disconnect();
  };
}

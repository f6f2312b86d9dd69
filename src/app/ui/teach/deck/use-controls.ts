import { useEffect } from "react";
import { onAction } from "../../core/session/on-action";
import { usePresentation } from "./presentation-store";

const SHOWN_MS = 3000;
const CONTROLS = ":is(.transport, .offers, .slide-workload, [data-slide-controls]):hover";

const isPointerOnControl = (): boolean =>
  matchMedia("(hover: hover)").matches && document.querySelector(CONTROLS) !== null;

/** Shows a slide's controls for a while after the pointer moves, the screen is touched, or the teacher acts. */
export function useControlsOnActivity(): void {
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const mark = (isShown: boolean): void => {
      clearTimeout(timer);
      document.body.toggleAttribute("data-shows-controls", isShown);
    };
    const show = (): void => {
      mark(true);
      timer = setTimeout(() => {
        if (isPointerOnControl()) show();
        else mark(false);
      }, SHOWN_MS);
    };
    // This code can load after the slide, when the pointer already rests on a control and sends no more events.
    if (isPointerOnControl()) show();
    const listeners = new AbortController();
    const options = { signal: listeners.signal, capture: true };
    addEventListener("pointermove", ({ pointerType }) => pointerType !== "touch" && show(), options);
    // Not on `pointerdown`: the same touch would then click a control that it has only just revealed.
    addEventListener(
      "click",
      ({ target }) => {
        const isPhoneStep = target instanceof Element && target.closest("[data-small] [data-moment]");
        if (isPhoneStep) mark(false);
        else show();
      },
      options,
    );
    const unsubscribe = onAction(() => usePresentation.getState().isSwitching || show());
    return () => {
      listeners.abort();
      unsubscribe();
      mark(false);
    };
  }, []);
}

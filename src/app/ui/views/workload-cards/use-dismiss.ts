import { useEffect, useEffectEvent } from "react";

/** Closes a dropdown of the bar on Esc, and when a press or the focus goes to an element outside `inside`. */
export function useDismiss(isOpen: boolean, inside: string, close: (isByKey: boolean) => void): void {
  const onClose = useEffectEvent(close);
  useEffect(() => {
    if (!isOpen) return undefined;
    const controller = new AbortController();
    const options = { capture: true, signal: controller.signal };
    const closeOutside = ({ target }: Event): void => {
      if (target instanceof Element && !target.closest(inside)) onClose(false);
    };
    const onKey = (event: KeyboardEvent): void => {
      if (event.key !== "Escape" || document.querySelector(".want-field[data-typed]")) return;
      event.preventDefault();
      event.stopPropagation();
      onClose(true);
    };
    document.addEventListener("pointerdown", closeOutside, options);
    document.addEventListener("focusin", closeOutside, options);
    window.addEventListener("keydown", onKey, options);
    return () => controller.abort();
  }, [isOpen, inside]);
}

import { useLayoutEffect, useRef, type RefObject } from "react";

const MIN_PERCENT = 44;
const STEP_PERCENT = 4;

/** Lowers an element's `--fit` from 1 until its text fits. `content` must change whenever that text does. */
export function useFittedText(content: string, minPercent = MIN_PERCENT): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const box = ref.current;
    if (!box || content === "") return;
    const fit = (): void => {
      for (let percent = 100; percent >= minPercent; percent -= STEP_PERCENT) {
        box.style.setProperty("--fit", String(percent / 100));
        if (box.scrollHeight <= box.clientHeight && box.scrollWidth <= box.clientWidth) return;
      }
    };
    const observer = new ResizeObserver(fit);
    observer.observe(box);
    // Glossary terms load later, and wrap differently from plain text.
    const children = new MutationObserver(fit);
    children.observe(box, { childList: true, subtree: true });
    document.fonts.addEventListener("loadingdone", fit);
    return () => {
      observer.disconnect();
      children.disconnect();
      document.fonts.removeEventListener("loadingdone", fit);
    };
  }, [content, minPercent]);
  return ref;
}

import { useEffect } from "react";
import { useUi } from "../../store/ui-store";
import { entityMark } from "./entity";

/** Highlights every element of the entity that is hovered elsewhere on the page, such as in the terminal. */
export function useHoverHighlight(): void {
  const pointed = useUi((state) => state.pointed);
  useEffect(() => {
    if (!pointed) return;
    const mark = CSS.escape(entityMark(pointed.kind, pointed.id));
    const marked = [...document.querySelectorAll<HTMLElement>(`[data-entity=${mark}]`)];
    for (const element of marked) element.dataset["pointed"] = "true";
    return () => {
      for (const element of marked) delete element.dataset["pointed"];
    };
  }, [pointed]);
}

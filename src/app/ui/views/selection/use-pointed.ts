import { useEffect } from "react";
import { useUi } from "../../core/settings/ui-store";
import { entityMark } from "./entity";

/** Highlights every element of the entities that are hovered elsewhere on the page, such as in the terminal. */
export function useHoverHighlight(): void {
  const pointed = useUi((state) => state.pointed);
  useEffect(() => {
    if (!pointed) return;
    const marked = [pointed]
      .flat()
      .flatMap(({ kind, id }) =>
        Array.from(
          document.querySelectorAll<HTMLElement>(`[data-entity=${CSS.escape(entityMark(kind, id))}]`),
        ),
      );
    for (const element of marked) element.dataset["pointed"] = "true";
    return () => {
      for (const element of marked) delete element.dataset["pointed"];
    };
  }, [pointed]);
}

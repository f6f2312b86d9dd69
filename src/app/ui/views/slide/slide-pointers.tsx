/** Marks the targets of a step's `point:` line in the slide's picture. */
import { useLayoutEffect, useRef, type ReactNode } from "react";
import type { Target } from "../../../../shared/contracts/targets";
import { locate } from "../../core/navigation/locate";
import { currentScene } from "../../core/scene/cluster-store";
import { revealPointed, useBoard } from "../../core/session/board";

/** The drawn elements of the first selector that has any, without those inside another. */
function elementsOf(picture: Element, selectors: readonly string[]): readonly HTMLElement[] {
  for (const selector of selectors) {
    const drawn = [...picture.querySelectorAll<HTMLElement>(selector)].filter(
      (element) => element.getClientRects().length > 0 && !element.closest(".slide-workload, .workload-list"),
    );
    if (drawn.length > 0)
      return drawn.filter((one) => !drawn.some((other) => other !== one && other.contains(one)));
  }
  return [];
}

/** It must be a child of the slide's root. Its `data-undrawn-targets` lists what the picture lacks. */
export function SlidePointers({ targets }: { readonly targets: readonly Target[] }): ReactNode {
  const ref = useRef<HTMLSpanElement>(null);
  useLayoutEffect(() => {
    const [note, picture] = [ref.current, ref.current?.parentElement?.querySelector(".work")];
    if (!note || !picture) return undefined;
    let marked: readonly HTMLElement[] = [];
    const mark = (next: readonly HTMLElement[]): void => {
      for (const element of marked) if (!next.includes(element)) delete element.dataset["pointed"];
      for (const element of next) element.dataset["pointed"] ??= "step";
      marked = next;
    };
    const update = (): void => {
      const scene = currentScene();
      const located = scene ? targets.map((target) => locate(target, scene)) : [];
      const ids = located.flatMap(({ entities }) => entities.map(({ id }) => id));
      if (ids.join() !== useBoard.getState().pointed.join()) revealPointed(ids);
      const groups = located.map(({ selectors }) => elementsOf(picture, selectors));
      mark(groups.flat());
      note.dataset["undrawnTargets"] = targets
        .flatMap(({ text }, at) => (groups[at]?.length ? [] : text))
        .join();
    };
    // The picture may still be loading, or waiting for its query.
    const observer = new MutationObserver(update);
    observer.observe(picture, {
      childList: true,
      subtree: true,
      attributeFilter: ["hidden", "data-form", "data-pointed"],
    });
    update();
    return () => {
      observer.disconnect();
      mark([]);
      revealPointed([]);
    };
  }, [targets]);
  return <span ref={ref} hidden />;
}

/** Hides the parts of a text slide that no press has revealed yet. They keep their space, so nothing moves. */
import { useLayoutEffect, type RefObject } from "react";
import type { Reveal, SlideBody } from "../../../../shared/contracts/slides";

/** The same parts as `revealedParts` counts. */
const PARTS: Readonly<Record<Reveal, string>> = {
  items: ":is(ul, ol):not(:is(li, blockquote) *) > li",
  "last-column": "table:not(:is(li, blockquote) *) td:last-child",
};

export function useRevealed(root: RefObject<HTMLElement | null>, body: SlideBody | undefined): void {
  const { reveal, revealed } = body ?? {};
  // Any render can replace the parts' elements.
  useLayoutEffect(() => {
    if (!reveal || revealed === undefined || !Object.hasOwn(PARTS, reveal)) return undefined;
    const hidden = [...(root.current?.querySelectorAll(PARTS[reveal]) ?? [])].slice(revealed);
    for (const part of hidden) part.setAttribute("data-unrevealed", "");
    return () => {
      for (const part of hidden) part.removeAttribute("data-unrevealed");
    };
  });
}

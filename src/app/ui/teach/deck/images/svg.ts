/** Prepares an SVG for drawing. Its document is never attached to the page, so it runs and loads nothing. */

import type { Size } from "./size";

/** With each `use` counted as the elements that it repeats. More would block the page for seconds. */
const MAX_ELEMENTS = 200_000;

/** Undefined if the text is not well-formed. */
export function parseSvg(text: string): SVGSVGElement | undefined {
  // Markup that was copied from an HTML page has no namespace.
  const source = /<svg[^<>]*\sxmlns\s*=/.test(text)
    ? text
    : text.replace(/<svg(?=[\s>])/, '<svg xmlns="http://www.w3.org/2000/svg"');
  const parsed = new DOMParser().parseFromString(source.trim(), "image/svg+xml");
  const root = parsed.firstElementChild;
  return root instanceof SVGSVGElement && !parsed.querySelector("parsererror") ? root : undefined;
}

export function isTooComplex(root: SVGSVGElement): boolean {
  const counts = new Map<Element, number>();
  const countOf = (element: Element): number => {
    const known = counts.get(element);
    if (known !== undefined) return known;
    // A browser ignores a reference to an ancestor.
    counts.set(element, 0);
    const used =
      element instanceof SVGUseElement && root.ownerDocument.getElementById(element.href.baseVal.slice(1));
    const count = [...element.children, ...(used ? [used] : [])].reduce((sum, one) => sum + countOf(one), 1);
    counts.set(element, count);
    return count;
  };
  return countOf(root) > MAX_ELEMENTS;
}

export function viewBoxOf(root: SVGSVGElement): Size | undefined {
  const [, , width = 0, height = 0] = (root.getAttribute("viewBox") ?? "")
    .trim()
    .split(/[\s,]+/)
    .map(Number);
  return width > 0 && height > 0 ? { width, height } : undefined;
}

/** Scales the drawing from its own size, `box`, to `size`. */
export function withSize(root: SVGSVGElement, box: Size, size: Size): void {
  if (!viewBoxOf(root)) root.setAttribute("viewBox", `0 0 ${box.width} ${box.height}`);
  for (const side of ["width", "height"] as const) {
    root.setAttribute(side, String(size[side]));
    root.style.removeProperty(side);
    root.style.removeProperty(`max-${side}`);
  }
}

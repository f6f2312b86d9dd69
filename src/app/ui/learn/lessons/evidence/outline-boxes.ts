/** Finds the elements to outline, and measures the part of each that can be seen. */

/** In viewport pixels. */
export interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

/** More outlines than this would hide what they point at. */
const MAX_ELEMENTS = 40;
/** An element of which less shows is scrolled out of view (px). */
const MIN_VISIBLE = 4;

/** The outlines of boxes that are closer than this would cover each other's content (px). */
const MIN_GAP = 10;

const hasArea = ({ offsetWidth, offsetHeight }: HTMLElement): boolean => offsetWidth > 0 && offsetHeight > 0;

/** The outermost drawn elements that match the first selector that has any. */
export function elementsOf(selectors: readonly string[]): readonly HTMLElement[] {
  for (const selector of selectors) {
    const drawn = new Set([...document.querySelectorAll<HTMLElement>(selector)].filter(hasArea));
    const isNested = ({ parentElement }: HTMLElement): boolean => {
      const outer = parentElement?.closest<HTMLElement>(selector);
      return outer ? drawn.has(outer) : false;
    };
    if (drawn.size > 0) return [...drawn].filter((element) => !isNested(element)).slice(0, MAX_ELEMENTS);
  }
  return [];
}

function clippedBox(element: HTMLElement): Box {
  let { left, top, right, bottom } = element.getBoundingClientRect();
  for (
    let parent = element.parentElement;
    parent && parent !== document.body;
    parent = parent.parentElement
  ) {
    const { overflow, display } = getComputedStyle(parent);
    if (overflow === "visible" || display === "contents") continue;
    const clip = parent.getBoundingClientRect();
    [left, top] = [Math.max(left, clip.left), Math.max(top, clip.top)];
    [right, bottom] = [Math.min(right, clip.right), Math.min(bottom, clip.bottom)];
  }
  return { left, top, width: right - left, height: bottom - top };
}

/** Wires and pods are siblings of what they overlap in a diagram, and do not cover it. */
function isCovered(element: HTMLElement, { left, top, width, height }: Box): boolean {
  const scope = element.closest(".react-flow__viewport, .loops-frame") ?? element;
  return [0.5, 0.15, 0.85].every((share) => {
    const hit = document.elementFromPoint(left + width * share, top + height * share);
    return !hit || !(scope.contains(hit) || hit.contains(element));
  });
}

/** @returns undefined if the element is hidden, scrolled out of view or covered by a panel */
export function visibleBoxOf(element: HTMLElement): Box | undefined {
  const box = clippedBox(element);
  const isHidden =
    Math.min(box.width, box.height) < MIN_VISIBLE || getComputedStyle(element).visibility === "hidden";
  return isHidden || isCovered(element, box) ? undefined : box;
}

function areNeighbors(a: Box, b: Box): boolean {
  const isColumn = Math.abs(a.left - b.left) < 2 && Math.abs(a.width - b.width) < 2;
  const isRow = Math.abs(a.top - b.top) < 2 && Math.abs(a.height - b.height) < 2;
  return (
    (isColumn && b.top - a.top - a.height < MIN_GAP) ||
    (isRow && b.left > a.left && b.left - a.left - a.width < MIN_GAP)
  );
}

/** Joins boxes that directly follow each other in a row or a column. */
export function joinNeighbors(boxes: readonly Box[]): readonly Box[] {
  const joined: Box[] = [];
  for (const box of boxes.toSorted((a, b) => a.top - b.top || a.left - b.left)) {
    const at = joined.findIndex((earlier) => areNeighbors(earlier, box));
    const { left, top } = joined[at] ?? box;
    joined[at < 0 ? joined.length : at] = {
      left,
      top,
      width: box.left + box.width - left,
      height: box.top + box.height - top,
    };
  }
  return joined;
}

/** Scrolls the containers that a user could scroll. `scrollIntoView` would also shift the map's clipped layers. */
export function scrollTo(element: HTMLElement): void {
  const margin = 12;
  for (let parent = element.parentElement; parent; parent = parent.parentElement) {
    const { overflow, scrollPaddingBottom } = getComputedStyle(parent);
    if (!/auto|scroll/.test(overflow)) continue;
    // On a phone, a pinned workload card covers the end of the container.
    const covered = Number.parseFloat(scrollPaddingBottom) || 0;
    const [own, port] = [element.getBoundingClientRect(), parent.getBoundingClientRect()];
    // The start wins if the element is larger than the container.
    const shift = (before: number, after: number): number =>
      before < 0 ? before - margin : after > 0 ? Math.min(after + margin, before) : 0;
    parent.scrollBy({
      left: shift(own.left - port.left, own.right - port.right),
      top: shift(own.top - port.top, own.bottom - port.bottom + covered),
      behavior: "instant",
    });
  }
}

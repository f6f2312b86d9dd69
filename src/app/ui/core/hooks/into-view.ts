/** Callback ref that scrolls each newly attached element into view. */
export function intoView(element: Element | null | undefined): void {
  // In a figure, this would scroll the parent page.
  if (!element?.closest("[data-figure]")) element?.scrollIntoView({ block: "nearest" });
}

/** Scrolls the side column that contains the element to its top. */
export function scrollColumnToTop(element: HTMLElement | null): void {
  element?.closest(".lesson-body")?.scrollTo({ top: 0 });
}

/** Keeps a fully visible element in view when its column shrinks. */
export function keepInView(element: HTMLElement | null): () => void {
  const column = element?.closest(".lesson-body");
  if (!element || !column) return () => undefined;
  let height = column.clientHeight;
  const watch = new ResizeObserver(() => {
    // Allow 1 px: positions are fractional, but scroll offsets are whole pixels.
    const start = column.getBoundingClientRect().top;
    const before = start + height + 1;
    height = column.clientHeight;
    const { top, bottom } = element.getBoundingClientRect();
    const isScrolledPast = top < start - 1 && bottom < start + height;
    if (bottom <= before && !isScrolledPast) intoView(element);
  });
  watch.observe(column);
  return () => watch.disconnect();
}

export function revealAndKeepInView(element: HTMLElement | null): () => void {
  intoView(element);
  return keepInView(element);
}

/**
 * Calls `reveal` now, and whenever late content moves the element or its column changes its height, until the reader
 * uses the column.
 */
export function keepRevealed(element: Element, reveal: () => void): () => void {
  const column = element.closest(".lesson-body");
  if (!column) return () => undefined;
  const sizes = new ResizeObserver(reveal);
  const parts = new MutationObserver(reveal);
  const inputs = new AbortController();
  const stop = (): void => {
    sizes.disconnect();
    parts.disconnect();
    inputs.abort();
  };
  reveal();
  for (const box of [column, element]) sizes.observe(box);
  parts.observe(column, { childList: true });
  for (const type of ["pointerdown", "wheel", "click"])
    column.addEventListener(type, stop, { passive: true, signal: inputs.signal });
  return stop;
}

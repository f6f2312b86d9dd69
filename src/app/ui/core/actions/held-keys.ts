/** Holds a presenter's keys while a deck or its code loads, and presses them again once it is on the stage. */
const openings = new Set<Promise<unknown>>();
const held: KeyboardEvent[] = [];

const PRESENTER_KEY = /^(?:Page|Arrow[LR]|F5|[\dbB.]$)/;

/** Keys that are still held when `opening` ends are dropped, since no deck came. */
export function holdKeysDuring<T>(opening: Promise<T>): Promise<T> {
  openings.add(opening);
  return opening.finally(() => {
    openings.delete(opening);
    if (openings.size === 0) held.length = 0;
  });
}

/** @returns whether the key was held */
export function holdKey(event: KeyboardEvent): boolean {
  const { key } = event;
  if (key === "Escape") held.length = 0;
  const editsNumber = (key === "Enter" || key === "Backspace") && held.some((one) => /^\d/.test(one.key));
  // A second F5 reloads a page that does not finish loading.
  if (key === "F5" && !event.repeat && held.some((one) => one.key === key)) return false;
  const isHeld = openings.size > 0 && (editsNumber || PRESENTER_KEY.test(key));
  if (isHeld) held.push(event);
  return isHeld;
}

/** Call once the deck takes keys. */
export function releaseKeys(): void {
  openings.clear();
  for (const event of held.splice(0)) document.body.dispatchEvent(new KeyboardEvent(event.type, event));
}

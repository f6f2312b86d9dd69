/** Three-way merge of the personal decks, so that two tabs keep each other's changes. */
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { deckMessages } from "../../../i18n/deck";
import { parseDeck, titleOf, type DeckSource } from "./deck-list";
import { joinSections, rowsOf, splitSections, withTitle } from "./edits";
import { attachmentKey } from "./kept-slide";

export type StoredDeck = Pick<DeckSource, "text" | "attachments" | "images" | "origin">;
export type StoredDecks = Readonly<Record<string, StoredDeck>>;

/** The versions of a value that survive: the changed one, or both if they differ. A change outlasts a deletion. */
function survivors<T>(base: T | undefined, ours: T | undefined, theirs: T | undefined): T[] {
  const changed = deepEqual(ours, base) || deepEqual(ours, theirs) ? [theirs] : [ours];
  if (![base, ours].some((one) => deepEqual(one, theirs)) && !deepEqual(ours, base)) changed.push(theirs);
  return changed.filter((one) => one !== undefined);
}

const keysOf = (...records: readonly object[]): string[] => [...new Set(records.flatMap(Object.keys))];

/** Keys each slide by its index in `base`, which has the same text, heading or position; or else by its text. */
function identify(base: readonly string[], slides: readonly string[]): Map<number | string, string> {
  const origins: (number | undefined)[] = slides.map(() => undefined);
  const rules: ((slide: string, index: number, old: string, at: number) => boolean)[] = [
    (slide, _, old) => slide === old,
    (slide, _, old) => rowsOf(slide)[0] === rowsOf(old)[0],
    (_, index, __, at) => at === (index === 0 ? 0 : (origins[index - 1] ?? NaN) + 1),
  ];
  for (const matches of rules)
    for (const [index, slide] of slides.entries()) {
      if (origins[index] !== undefined) continue;
      const found = base.findIndex((old, at) => !origins.includes(at) && matches(slide, index, old, at));
      if (found >= 0) origins[index] = found;
    }
  const twinsBefore = (slide: string, index: number): number =>
    slides.slice(0, index).filter((other) => other === slide).length;
  return new Map(slides.map((slide, i) => [origins[i] ?? `${twinsBefore(slide, i)} ${slide}`, slide]));
}

/** A slide that both have changed occurs twice, ours first. */
function mergeSlides(base: readonly string[], our: readonly string[], their: readonly string[]): string[] {
  const [ours, theirs] = [identify(base, our), identify(base, their)];
  const kept = [...ours.keys()].filter((key) => typeof key === "number");
  const isReordered = kept.some((key, i) => key < (kept[i - 1] ?? 0));
  const [leading, other] = isReordered ? [ours, theirs] : [theirs, ours];
  const order = [...leading.keys()];
  let position = 0;
  for (const key of other.keys()) {
    if (!order.includes(key)) order.splice(position, 0, key);
    position = order.indexOf(key) + 1;
  }
  return order.flatMap((key) =>
    survivors(typeof key === "number" ? base[key] : undefined, ours.get(key), theirs.get(key)),
  );
}

/** @returns undefined if one text cannot hold both versions */
function mergeText(base: string, ours: string, theirs: string): string | undefined {
  const [only, conflicting] = survivors(base, ours, theirs);
  if (conflicting === undefined) return only;
  const [old, our, their] = [splitSections(base), splitSections(ours), splitSections(theirs)];
  const [head = "", otherHead] = survivors(old.head, our.head, their.head);
  const slides = mergeSlides(old.slides, our.slides, their.slides);
  if (otherHead !== undefined || slides.length > DECK_LIMITS.slides) return undefined;
  return joinSections(ours, { head, slides });
}

type Table<T> = Readonly<Record<string, T>>;

/** If both have changed an entry, ours stays. */
function mergeTables<T>(base: Table<T> = {}, ours: Table<T> = {}, theirs: Table<T> = {}): Table<T> {
  const entries = keysOf(ours, theirs).flatMap((key) =>
    survivors(base[key], ours[key], theirs[key])
      .slice(0, 1)
      .map((entry) => [key, entry] as const),
  );
  return Object.fromEntries(entries);
}

/** True if both have given one name to different images. */
const hasImageConflict = (
  base: Table<unknown> = {},
  ours: Table<unknown> = {},
  theirs: Table<unknown> = {},
): boolean => keysOf(ours).some((name) => survivors(base[name], ours[name], theirs[name]).length > 1);

function mergeDeck(
  base: StoredDeck | undefined,
  ours: StoredDeck,
  theirs: StoredDeck,
): StoredDeck | undefined {
  const text =
    ours.origin === theirs.origin ? mergeText(base?.text ?? "", ours.text, theirs.text) : undefined;
  if (text === undefined || hasImageConflict(base?.images, ours.images, theirs.images)) return undefined;
  const attachments = mergeTables(base?.attachments, ours.attachments, theirs.attachments);
  const images = (ours.images ?? theirs.images) && mergeTables(base?.images, ours.images, theirs.images);
  return { ...ours, ...theirs, text, attachments, ...(images && { images }), origin: ours.origin };
}

/** Applies the changes from `base` to `ours` to `theirs`. Their version of a deck that cannot be merged is added. */
export function mergeDecks(base: StoredDecks, ours: StoredDecks, theirs: StoredDecks): StoredDecks {
  if (ours === base) return theirs;
  const decks: Record<string, StoredDeck> = {};
  for (const id of keysOf(theirs, ours)) {
    const [deck, other] = survivors(base[id], ours[id], theirs[id]);
    if (!deck) continue;
    const merged = other ? mergeDeck(base[id], deck, other) : deck;
    decks[id] = merged ?? deck;
    if (merged || !other) continue;
    const title = deckMessages().fromOtherTab(titleOf(parseDeck(other.text)));
    decks[`own-${attachmentKey(other.text)}`] = { ...other, text: withTitle(other.text, title) };
  }
  return decks;
}

/** Keeps a slide on the cluster that it continues, and notices when an edit of another slide changes that cluster. */
import { create } from "zustand";
import type { WrittenSlide } from "../../../lessons/deck/deck";
import { parseDeck, useDeckList, type Deck, type DeckSlide } from "./deck-list";
import { editRows } from "./edits";

type Slides = readonly WrittenSlide[];

/** Sets the `cluster` value of each continuing slide for which `valueOf` has one. */
const withValues = (
  text: string,
  slides: Slides,
  valueOf: (slide: WrittenSlide, index: number) => string | undefined,
): string =>
  editRows(text, (rows) =>
    slides.reduce((edited, slide, index) => {
      const value = valueOf(slide, index);
      if (!slide.continues || value === undefined) return edited;
      const at = slide.lines.first - 1 + slide.continues.row;
      // A line that begins with "Cluster: from" is prose.
      const row = (edited[at] ?? "").replace(/cluster/i, "cluster");
      return edited.with(
        at,
        row.replace(/\b(?:previous|from)\b.*/, () => value),
      );
    }, rows),
  );

/** True if the slide names the one that `previous` would mean. */
const namesPrevious = (slides: Slides, index: number): boolean =>
  slides[index]?.continues?.isNamed === true &&
  slides[index].continues.index === slides.findLastIndex(({ body }, at) => at < index && !body);

/** Makes a slide continue the earlier one with this title. */
export const withSource = (text: string, index: number, title: string): string =>
  withValues(text, parseDeck(text).slides, (_, at) => (at === index ? `from ${title}` : undefined));

/** A slide whose moves precede those of another. */
interface Source {
  readonly id: string;
  readonly title: string;
  /** The cluster if this slide begins it, and the moves, as JSON. */
  readonly script: string;
}

export interface Baseline {
  readonly isNamed: boolean;
  /** The nearest first. */
  readonly sources: readonly Source[];
}

/** By slide id: what it continued when its deck was loaded, or when its author last chose or checked that. */
export const useBaselines = create<Readonly<Record<string, Baseline>>>()(() => ({}));

function sourcesOf(deck: Deck, { written }: DeckSlide): readonly Source[] {
  const source = deck.slides[written.continues?.index ?? -1];
  if (!source) return [];
  const { cluster, earlier, setup, played } = source.written.script;
  const script = JSON.stringify([earlier.length === 0 && cluster, setup, played]);
  return [{ id: source.id, title: source.title, script }, ...sourcesOf(deck, source)];
}

/** Undefined for a broken slide, whose script is incomplete. */
function baselineOf(deck: Deck, slide: DeckSlide): Baseline | undefined {
  const { continues, isBroken } = slide.written;
  if (!continues || isBroken) return undefined;
  return { isNamed: continues.isNamed, sources: sourcesOf(deck, slide) };
}

export type StartChange =
  /** It continues the slide `now` instead of `before`. */
  | { readonly kind: "replaced"; readonly now: string; readonly before: string; readonly canReturn: boolean }
  /** The slide with this title now ends with another cluster. */
  | { readonly kind: "edited"; readonly title: string };

/** How edits of other slides have changed the cluster that a slide continues. */
export function startChangeOf(
  deck: Deck,
  slide: DeckSlide,
  baselines = useBaselines.getState(),
): StartChange | undefined {
  const [now, before] = [baselineOf(deck, slide)?.sources, baselines[slide.id]?.sources];
  if (!now?.[0] || !before?.[0]) return undefined;
  if (now[0].id !== before[0].id) {
    const above = deck.slides.slice(0, deck.slides.indexOf(slide));
    const old = above.find(({ id, written }) => id === before[0]?.id && !written.body);
    const canReturn = old !== undefined && old.title !== now[0].title;
    return { kind: "replaced", now: now[0].title, before: (old ?? before[0]).title, canReturn };
  }
  const edited = now.find(
    ({ script }, at) => script !== before[at]?.script || now[at + 1]?.id !== before[at + 1]?.id,
  );
  return edited && { kind: "edited", title: edited.title };
}

export function acceptStart(deck: Deck, slide: DeckSlide): void {
  const baseline = baselineOf(deck, slide);
  if (baseline) useBaselines.setState({ [slide.id]: baseline });
}

/**
 * Adds, deletes or moves slides of a deck. Where `previous` would then mean another slide, the title of the one that it
 * has meant replaces it, until that slide precedes again.
 */
export function keepingSources(deck: Deck, text: string, edit: (text: string) => string): string {
  const before = parseDeck(text).slides;
  const named = withValues(text, before, ({ continues }, index) => {
    const [slide, title] = [deck.slides[index], before[continues?.index ?? -1]?.title];
    // This edit may be the repair of a slide that typing has given another source.
    const isInDoubt = slide && startChangeOf(deck, slide)?.kind === "replaced";
    return title && !continues?.isNamed && !isInDoubt ? `from ${title}` : undefined;
  });
  const edited = edit(named);
  const after = parseDeck(edited).slides;
  const byChoice = new Set(before.flatMap(({ title }, index) => (namesPrevious(before, index) ? title : [])));
  return withValues(edited, after, ({ title }, index) =>
    namesPrevious(after, index) && !byChoice.has(title) ? "previous" : undefined,
  );
}

function noteBaselines(deck: Deck): void {
  for (const slide of deck.slides) {
    const [now, before] = [baselineOf(deck, slide), useBaselines.getState()[slide.id]];
    // With its own line, the author has chosen another slide.
    const isChosen = now?.isNamed !== before?.isNamed && now?.sources[0]?.id !== before?.sources[0]?.id;
    if (!before || isChosen) acceptStart(deck, slide);
    else if (now && now.isNamed !== before.isNamed)
      useBaselines.setState({ [slide.id]: { ...before, isNamed: now.isNamed } });
  }
}

function followDecks(decks: Readonly<Record<string, Deck>>, before: typeof decks): void {
  for (const { id, slides } of Object.values(before)) {
    // Another deck may take the id of a deleted one.
    if (decks[id]?.text) continue;
    const kept = Object.entries(useBaselines.getState()).filter(
      ([key]) => !slides.some((one) => one.id === key),
    );
    useBaselines.setState(Object.fromEntries(kept), true);
  }
  for (const deck of Object.values(decks))
    if (deck.kind === "own" && deck !== before[deck.id]) noteBaselines(deck);
}

useDeckList.subscribe(({ decks }, before) => decks !== before.decks && followDecks(decks, before.decks));
followDecks(useDeckList.getState().decks, {});

/** All decks that the page knows: the user's own, opened files and built-in lectures. */
import { create } from "zustand";
import type { DeckMoment } from "./edits";

export interface Deck {
  readonly id: string;
  /** Only the user's own deck is stored, and can be edited. */
  readonly kind: "own" | "opened" | "built-in";
  /** Empty for the user's own. */
  readonly name: string;
  readonly moments: readonly DeckMoment[];
}

interface Catalog {
  readonly decks: Readonly<Record<string, Deck>>;
  /** The deck that the panel lists. */
  readonly listedId: string;
  /** The last listed deck that is not built in. **Present the deck** means this one. */
  readonly usersId: string;
}

export const OWN_DECK: Deck = { id: "own", kind: "own", name: "", moments: [] };

export const useCatalog = create<Catalog>()(() => ({
  decks: { [OWN_DECK.id]: OWN_DECK },
  listedId: OWN_DECK.id,
  usersId: OWN_DECK.id,
}));

export const listedDeck = ({ decks, listedId }: Catalog = useCatalog.getState()): Deck =>
  decks[listedId] ?? OWN_DECK;

export const ownMoments = (): readonly DeckMoment[] =>
  useCatalog.getState().decks[OWN_DECK.id]?.moments ?? [];

/** Adds a deck, or a new version of it. */
export const putDeck = (deck: Deck): void =>
  useCatalog.setState(({ decks }) => ({ decks: { ...decks, [deck.id]: deck } }));

export const listDeck = (id: string): void =>
  useCatalog.setState(({ decks, usersId }) => ({
    listedId: id,
    usersId: decks[id]?.kind === "built-in" ? usersId : id,
  }));

export const listUsersDeck = (): void => listDeck(useCatalog.getState().usersId);

/** Lists a file's deck, in place of an earlier file of that name. */
export function showOpenedDeck(name: string, moments: readonly DeckMoment[]): void {
  const id = `opened/${name}`;
  putDeck({ id, kind: "opened", name, moments });
  listDeck(id);
}

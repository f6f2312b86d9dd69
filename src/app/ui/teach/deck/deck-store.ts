/** Stores and edits the user's own deck, which all tabs share through IndexedDB. */
import { createStore, get, update } from "idb-keyval";
import { create } from "zustand";
import { deckMessages } from "../../../i18n/deck";
import { isLayerOpen } from "../../core/navigation/navigation";
import { toast, useUi } from "../../core/settings/ui-store";
import { listDeck, listedDeck, OWN_DECK, ownMoments, putDeck, type Deck } from "./catalog";
import { FORMAT } from "./deck-file";
import { change, insert, MAX_MOMENTS, remove, type DeckMoment, type Edit } from "./edits";
import { usePresentation } from "./presentation-store";

interface DeckState {
  readonly isLoaded: boolean;
  /** Why the latest changes exist only in this tab; null if they are stored. */
  readonly storageError: string | null;
  /** Deleted and replaced moments as they were, oldest first. */
  readonly undoable: readonly {
    readonly kind: "deleted" | "replaced";
    readonly moment: DeckMoment;
    readonly index: number;
  }[];
}

interface StoredDeck {
  readonly format: number;
  readonly moments: readonly DeckMoment[];
}

export const useDeck = create<DeckState>()(() => ({
  isLoaded: false,
  storageError: null,
  undoable: [],
}));

const KEY = "deck";
let database: ReturnType<typeof createStore> | undefined;
const store = (): ReturnType<typeof createStore> => (database ??= createStore("kubarium-deck", "decks"));

/** Edits that are not stored yet. They are applied again to each version that is read. */
const pending: Edit[] = [];
let queue: Promise<void> = Promise.resolve();

/** Typed text is stored after this pause, since each write has the whole deck. */
const TYPING_PAUSE_MS = 400;
let typingTimer: ReturnType<typeof setTimeout> | undefined;

const otherTabs = new BroadcastChannel("kubarium.deck");
otherTabs.onmessage = () => void sync();

/** Never overwrites a deck that a newer version has stored. */
function withEdits(stored: StoredDeck | undefined, edits: readonly Edit[]): StoredDeck {
  if (stored && stored.format !== FORMAT) throw new Error(deckMessages().errors.newer(stored.format, FORMAT));
  return { format: FORMAT, moments: edits.reduce((moments, edit) => edit(moments), stored?.moments ?? []) };
}

/** Reads and writes in one transaction, so that two tabs keep each other's changes. */
async function writePending(): Promise<void> {
  const edits = [...pending];
  if (edits.length === 0) return;
  await update<StoredDeck>(KEY, (stored) => withEdits(stored, edits), store());
  pending.splice(0, edits.length);
  otherTabs.postMessage("changed");
}

function reportStorageError(error: unknown): void {
  const words = deckMessages();
  const isFull = error instanceof Error && error.name === "QuotaExceededError";
  const storageError = `${isFull ? words.errors.storageFull : String(error)} ${words.notStoredHint}`;
  if (useDeck.getState().storageError === null) toast("bad", words.notStored, storageError);
  useDeck.setState({ storageError, isLoaded: true });
}

async function read(): Promise<void> {
  const stored = await get<StoredDeck>(KEY, store());
  const { moments } = withEdits(stored, pending);
  putDeck({ ...OWN_DECK, moments });
  useDeck.setState({ isLoaded: true, ...(pending.length === 0 && { storageError: null }) });
}

/** Stores the pending edits, and reads those of other tabs. Never rejects. */
function sync(): Promise<void> {
  clearTimeout(typingTimer);
  typingTimer = undefined;
  queue = queue.then(writePending).catch(reportStorageError).then(read).catch(reportStorageError);
  return queue;
}

/** The current moments of the deck that the panel lists. */
export async function loadDeck(): Promise<readonly DeckMoment[]> {
  await (useDeck.getState().isLoaded && typingTimer === undefined ? queue : sync());
  return listedDeck().moments;
}

/** The presented deck, or else the listed one. Keeping a slide during a talk lists the user's own. */
export async function loadVisibleDeck(): Promise<Deck> {
  await loadDeck();
  const { shown, deck } = usePresentation.getState();
  return shown && useUi.getState().present && !isLayerOpen("deck") ? deck : listedDeck();
}

function confirmUnload(event: Event): void {
  if (pending.length > 0) event.preventDefault();
}

function applyEdit(edit: Edit): void {
  addEventListener("beforeunload", confirmUnload);
  pending.push(edit);
  putDeck({ ...OWN_DECK, moments: edit(ownMoments()) });
}

/** Changes the user's deck at once, and resolves when storing has succeeded or failed. */
export function editDeck(edit: Edit): Promise<void> {
  applyEdit(edit);
  return sync();
}

/** Like `editDeck`, for a keystroke: stores the change when the typing pauses. */
export function editText(edit: Edit): void {
  applyEdit(edit);
  clearTimeout(typingTimer);
  typingTimer = setTimeout(() => void sync(), TYPING_PAUSE_MS);
}

function requireSpace(count: number): void {
  if (ownMoments().length + count > MAX_MOMENTS) throw new Error(deckMessages().errors.tooMany(MAX_MOMENTS));
}

/** Appends moments to the user's deck, and lists that deck. Rejects if they do not all fit. */
export async function addMoments(added: readonly DeckMoment[]): Promise<void> {
  await sync();
  requireSpace(added.length);
  listDeck(OWN_DECK.id);
  await editDeck((moments) => added.reduce((all, moment) => insert(moment)(all), moments));
}

function editUndoably(kind: "deleted" | "replaced", id: string, edit: Edit): Promise<void> {
  const [own, { undoable }] = [ownMoments(), useDeck.getState()];
  const index = own.findIndex((moment) => moment.id === id);
  const moment = own[index];
  if (moment) useDeck.setState({ undoable: [...undoable, { kind, moment, index }] });
  return editDeck(edit);
}

export const deleteMoment = (id: string): Promise<void> => editUndoably("deleted", id, remove(id));

type Content = Omit<DeckMoment, "id" | "title" | "notes" | "minutes" | "text" | "question">;
const contentOf = ({ session, time, view, origin, thumbnail, outline, plays, still }: Content): Content => ({
  ...{ session, time, view, origin, thumbnail, outline, plays, still },
});

/** Keeps the moment's position, title, sentences, question and notes. */
export const replaceMoment = (id: string, by: Content): Promise<void> =>
  editUndoably("replaced", id, change(id, contentOf(by)));

/** Reverts the last deletion or replacement. */
export async function undoEdit(): Promise<void> {
  const { undoable } = useDeck.getState();
  const last = undoable.at(-1);
  if (!last) return;
  const { kind, moment, index } = last;
  if (kind === "deleted") requireSpace(1);
  useDeck.setState({ undoable: undoable.slice(0, -1) });
  await editDeck(kind === "deleted" ? insert(moment, index) : change(moment.id, contentOf(moment)));
}

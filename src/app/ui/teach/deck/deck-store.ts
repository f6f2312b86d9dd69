/** Stores the personal decks, which all tabs share through IndexedDB, and keeps the deck list in line with them. */
import { createStore, get, update } from "idb-keyval";
import { create } from "zustand";
import { deepEqual } from "../../../../shared/data/deep-equal";
import { unlessThrown } from "../../../../shared/unless-thrown";
import { persistenceMessages } from "../../../i18n/persistence";
import { deckMessages } from "../../../i18n/deck";
import { isLayerOpen } from "../../core/navigation/navigation";
import { requestPersistence } from "../../core/settings/persistent-storage";
import { storageFaultOf } from "../../core/settings/storage-fault";
import { toast, useUi } from "../../core/settings/ui-store";
import { listDeck, listedDeck, OWN_DECK, putDeck, removeDeck, useDeckList, type Deck } from "./deck-list";
import { frontMatterOf, insertSlides } from "./edits";
import { readDataAddresses, withShortAddresses } from "./images/deck-images";
import { dropUnusedImages, loadImages, storeImages } from "./images/image-store";
import { attachmentKey, sectionsOf, type DeckMoment } from "./kept-slide";
import { mergeDecks, type StoredDeck, type StoredDecks } from "./merge";
import { usePresentation } from "./presentation-store";

interface DeckState {
  readonly isLoaded: boolean;
  /** Why the latest changes exist only in this tab; null if they are stored. */
  readonly storageError: string | null;
}

export const useDeck = create<DeckState>()(() => ({ isLoaded: false, storageError: null }));

const KEY = "decks";
const FORMAT = 2;

interface DecksRecord {
  readonly format: number;
  readonly decks: StoredDecks;
  readonly lastUsedId: string;
  /** The hashes of the old records that `decks` has taken in. */
  readonly imported: readonly string[];
}

/** Earlier versions stored one deck, as a list of moments. */
const OLD_KEY = "deck";
const OLD_FORMAT = 1;

interface OldRecord {
  readonly format: number;
  readonly moments: readonly DeckMoment[];
}

let database: ReturnType<typeof createStore> | undefined;
const store = (): ReturnType<typeof createStore> => (database ??= createStore("kubarium-deck", "decks"));

/** The decks as they were last read or written. */
let base: StoredDecks = {};
/** The decks in this tab: `base` itself, unless there are changes to store. */
let local = base;
/** The old record's deck, until it is part of the new record. */
let old: { readonly hash: string; readonly deck: StoredDeck } | undefined;
let lastUsedId = OWN_DECK.id;
let queue: Promise<void> = Promise.resolve();
/** A new deck is stored when it is first changed or presented. Until then, listing another deck discards it. */
let draft: { readonly id: string; readonly deck: StoredDeck; readonly idBefore: string } | undefined;

/** Typed text is stored after this pause, since each write has all decks. */
const TYPING_PAUSE_MS = 400;
let typingTimer: ReturnType<typeof setTimeout> | undefined;

/** A browser that blocks storage may also refuse a channel. */
const otherTabs = unlessThrown(() => new BroadcastChannel("kubarium.deck"));
if (otherTabs) otherTabs.onmessage = () => void sync();

useDeckList.subscribe(({ listedId, usersId, decks }, before) => {
  if (listedId !== before.listedId && decks[listedId]?.kind === "own") lastUsedId = listedId;
  if (usersId !== before.usersId && before.usersId === draft?.id) discardDraft();
});

export function discardDraft(): void {
  if (!draft) return;
  const { id, idBefore } = draft;
  draft = undefined;
  if (lastUsedId === id) lastUsedId = idBefore;
  if (useDeckList.getState().listedId === id) listDeck(lastUsedId);
  removeDeck(id);
}

/** Lists a new deck, without storing it yet. */
export function showDraft(id: string, deck: StoredDeck): void {
  draft = { id, deck, idBefore: lastUsedId };
  putDeck({ ...deck, id, kind: "own" });
  listDeck(id);
}

/** Replaces this tab's decks. Only those that differ are parsed. */
function publish(decks: StoredDecks): void {
  const before = local;
  local = decks;
  if (draft && draft.id in decks) draft = undefined;
  for (const [id, deck] of Object.entries(decks))
    if (!deepEqual(deck, before[id])) putDeck({ ...deck, id, kind: "own" });
  for (const id of Object.keys(before).filter((key) => !(key in decks))) {
    const wasListed = useDeckList.getState().listedId === id;
    const next = lastUsedId === id ? (Object.keys(decks).at(-1) ?? OWN_DECK.id) : lastUsedId;
    removeDeck(id);
    lastUsedId = next;
    if (wasListed) listDeck(next);
  }
}

const hashOf = (record: OldRecord): string => attachmentKey(JSON.stringify(record));

async function readOldRecord(): Promise<void> {
  const record = await get<OldRecord>(OLD_KEY, store());
  if (record?.format !== OLD_FORMAT || record.moments.length === 0) return;
  const { text, attachments } = await sectionsOf(record.moments);
  const deck = { text: insertSlides(frontMatterOf(deckMessages().own), text), attachments };
  old = { hash: hashOf(record), deck: { ...deck, origin: "own" } };
}

/** The stored record with the old record's deck. Throws for a newer format, which must never be overwritten. */
function completed(stored: DecksRecord | undefined): DecksRecord {
  if (stored && stored.format !== FORMAT) throw new Error(deckMessages().errors.newer(stored.format, FORMAT));
  const record = stored ?? { format: FORMAT, decks: {}, lastUsedId: OWN_DECK.id, imported: [] };
  if (!old || record.imported.includes(old.hash)) return record;
  // A tab with an earlier version can write the old record again.
  const id = OWN_DECK.id in record.decks ? `own-${old.hash}` : OWN_DECK.id;
  return { ...record, decks: { ...record.decks, [id]: old.deck }, imported: [...record.imported, old.hash] };
}

/** Reads and writes in one transaction, so that two tabs keep each other's changes. */
async function write(): Promise<void> {
  if (local === base && !old) return;
  const sent = local;
  let decks = sent;
  await storeImages(sent, store());
  await update<DecksRecord>(
    KEY,
    (stored) => {
      const record = completed(stored);
      decks = mergeDecks(base, sent, record.decks);
      return { ...record, decks, ...(sent !== base && { lastUsedId }) };
    },
    store(),
  );
  await loadImages(decks, store());
  base = decks;
  void requestPersistence();
  publish(mergeDecks(sent, local, decks));
  otherTabs?.postMessage("changed");
  if (!old) return;
  const { hash } = old;
  old = undefined;
  const withoutImported = (record?: OldRecord): OldRecord | undefined =>
    record && hashOf(record) !== hash ? record : undefined;
  await update<OldRecord | undefined>(OLD_KEY, withoutImported, store());
}

async function read(): Promise<void> {
  const record = completed(await get<DecksRecord>(KEY, store()));
  // A failure only wastes space.
  if (!useDeck.getState().isLoaded) await dropUnusedImages(record.decks, store()).catch(() => undefined);
  await loadImages(record.decks, store());
  const merged = mergeDecks(base, local, record.decks);
  base = record.decks;
  publish(merged);
  if (!useDeck.getState().isLoaded) restoreLastUsed(record);
  useDeck.setState({ isLoaded: true, ...(local === base && !old && { storageError: null }) });
}

/** Gives the decks the images of their `data:` addresses. */
async function adoptDataAddresses(): Promise<void> {
  for (const { id, imageReferences } of Object.values(useDeckList.getState().decks)) {
    const before = local[id];
    if (!before || !imageReferences.some(({ data }) => data)) continue;
    const added = await readDataAddresses(before);
    // The user may have typed meanwhile.
    const latest = local[id];
    if (!latest) continue;
    const deck = { ...latest, images: { ...latest.images, ...added } };
    // Only an edit may rewrite the text, since a tab with an earlier version drops `images`.
    const text = latest.text === base[id]?.text ? latest.text : withShortAddresses(deck);
    if (text !== latest.text || Object.keys(added).length > 0) change(id, { ...deck, text });
  }
}

function restoreLastUsed({ decks, lastUsedId: stored }: DecksRecord): void {
  const { listedId, usersId } = useDeckList.getState();
  lastUsedId = stored in decks ? stored : (Object.keys(decks)[0] ?? OWN_DECK.id);
  if (usersId !== OWN_DECK.id) return;
  listDeck(lastUsedId);
  if (listedId !== usersId) listDeck(listedId);
}

function reportStorageError(error: unknown): void {
  const words = deckMessages();
  const cause =
    error instanceof DOMException
      ? `${persistenceMessages().storage[storageFaultOf(error)].cause}.`
      : String(error);
  const storageError = `${cause} ${words.notStoredHint}`;
  if (useDeck.getState().storageError === null) toast("bad", words.notStored, storageError);
  useDeck.setState({ storageError });
}

/** Stores this tab's changes, and reads those of other tabs. Never rejects. */
function sync(): Promise<void> {
  clearTimeout(typingTimer);
  typingTimer = undefined;
  queue = queue.then(async () => {
    const isFirst = !useDeck.getState().isLoaded;
    if (isFirst) await readOldRecord().catch(reportStorageError);
    await adoptDataAddresses().catch(reportStorageError);
    await write().catch(reportStorageError);
    await read().catch(reportStorageError);
    // Earlier versions stored `data:` addresses without their images.
    if (isFirst)
      await adoptDataAddresses()
        .then(() => (local === base ? undefined : write()))
        .catch(reportStorageError);
    useDeck.setState({ isLoaded: true });
  });
  return queue;
}

/** The deck that the panel lists, once all changes are stored. */
export async function loadDeck(): Promise<Deck> {
  await (useDeck.getState().isLoaded && typingTimer === undefined ? queue : sync());
  return listedDeck();
}

/** The presented deck, or else the listed one. Keeping a slide during a talk lists a personal deck. */
export async function loadVisibleDeck(): Promise<Deck> {
  await loadDeck();
  const { shown, deck } = usePresentation.getState();
  return shown && useUi.getState().present && !isLayerOpen("deck") ? deck : listedDeck();
}

/** The listed personal deck, or else the one that was used last. */
export const currentOwnId = (): string => (listedDeck().kind === "own" ? listedDeck().id : lastUsedId);

export const storedDeck = (id: string): StoredDeck | undefined =>
  local[id] ?? (draft?.id === id ? draft.deck : undefined);

function confirmUnload(event: Event): void {
  if (local !== base) event.preventDefault();
}

function change(id: string, deck: StoredDeck | undefined): void {
  if (draft?.id === id && !deck) return discardDraft();
  addEventListener("beforeunload", confirmUnload);
  const { [id]: _, ...others } = local;
  publish(deck ? { ...local, [id]: deck } : others);
}

/** Adds, changes or deletes a personal deck at once. Resolves when storing has succeeded or failed. */
export function storeDeck(id: string, deck: StoredDeck | undefined): Promise<void> {
  change(id, deck);
  return sync();
}

/** Stores a new deck that has not been changed. */
export function storeDraft(id: string): void {
  if (draft?.id === id) void storeDeck(id, draft.deck);
}

/** Like `storeDeck`, for a keystroke: stores the text when the typing pauses. */
export function storeTypedText(id: string, text: string): void {
  change(id, { attachments: {}, origin: "own", ...local[id], text });
  clearTimeout(typingTimer);
  typingTimer = setTimeout(() => void sync(), TYPING_PAUSE_MS);
}

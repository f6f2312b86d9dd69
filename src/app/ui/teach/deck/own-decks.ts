/** The changes that a user can make to personal decks, and their undo. */
import { create } from "zustand";
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { deckMessages } from "../../../i18n/deck";
import { keepingSources } from "./continuations";
import {
  listDeck,
  OWN_DECK,
  parseDeck,
  titleOf,
  useDeckList,
  type Deck,
  type DeckContent,
} from "./deck-list";
import { currentOwnId, discardDraft, loadDeck, showDraft, storeDeck, storedDeck } from "./deck-store";
import {
  blockNamed,
  editSlides,
  frontMatterOf,
  insertSlides,
  moveSlide,
  removeSlide,
  rowsOf,
  splitSections,
  withBlocksOf,
  withTitle,
} from "./edits";
import { attachmentKey, sectionsOf, type DeckMoment } from "./kept-slide";
import type { StoredDeck } from "./merge";

interface Undoable {
  readonly kind: "deleted" | "replaced";
  /** The deck that has the slide; undefined for a whole deck. */
  readonly deckId?: string;
  /** Of the slide or the deck. */
  readonly title: string;
  /** Returns undefined if the user declines. */
  readonly undo: () => Promise<void> | undefined;
}

/** Oldest first. */
export const useUndoable = create<{ readonly edits: readonly Undoable[] }>()(() => ({ edits: [] }));

const addUndoable = (edit: Undoable): void =>
  useUndoable.setState(({ edits }) => ({ edits: [...edits, edit] }));

/** Reverts the last deletion or replacement. If that is rejected, it can be tried again. */
export async function undoEdit(): Promise<void> {
  const { edits } = useUndoable.getState();
  const stored = edits.at(-1)?.undo();
  if (stored) useUndoable.setState({ edits: edits.slice(0, -1) });
  await stored;
}

const deckOf = (id: string): Deck => useDeckList.getState().decks[id] ?? OWN_DECK;
export const nameOf = ({ name }: Deck): string => name || deckMessages().own;

/** The first personal deck exists in the deck list before it has any text. */
const contentOf = (id: string): StoredDeck =>
  storedDeck(id) ?? { text: frontMatterOf(deckMessages().own), attachments: {}, origin: "own" };

export const editDeck = (id: string, edit: (text: string) => string): Promise<void> =>
  storeDeck(id, { ...contentOf(id), text: edit(contentOf(id).text) });

const unusedId = (preferred: string): string =>
  storedDeck(preferred) ? `own-${crypto.getRandomValues(new Uint32Array(2)).join("-")}` : preferred;

/** The thumbnails of this visit, by `attachmentKey`. A slide can be edited while its own is still being drawn. */
const pictures = new Map<string, Promise<string>>();

function expectPicture({ attachments }: DeckContent, picture: Promise<string> | undefined): void {
  if (picture) for (const key of Object.keys(attachments)) pictures.set(key, picture);
}

async function addThumbnail(deckId: string, key: string): Promise<void> {
  const thumbnail = await pictures.get(key);
  const deck = storedDeck(deckId);
  const attachment = deck?.attachments[key];
  if (!deck || !thumbnail || attachment?.thumbnail !== "") return;
  await storeDeck(deckId, {
    ...deck,
    attachments: { ...deck.attachments, [key]: { ...attachment, thumbnail } },
  });
}

/** Stores a deck at once, and each missing thumbnail as soon as it is drawn. */
function storeWithPictures(id: string, deck: StoredDeck): Promise<void> {
  for (const key of Object.keys(deck.attachments)) void addThumbnail(id, key);
  return storeDeck(id, deck);
}

function addDeck(deck: StoredDeck, id = unusedId(OWN_DECK.id)): Promise<void> {
  const stored = storeWithPictures(id, deck);
  listDeck(id);
  return stored;
}

const ownNames = (): readonly string[] =>
  Object.values(useDeckList.getState().decks).flatMap(({ kind, name }) => (kind === "own" ? name : []));

export function unusedTitle(title: string, taken = ownNames()): string {
  let unused = title;
  for (let count = 2; taken.includes(unused); count++) unused = `${title} (${count})`;
  return unused;
}

/** It has no `title` line, so its name follows its title slide until it is renamed. */
export async function createDeck(slides: readonly string[]): Promise<void> {
  await loadDeck();
  // A new deck that was never changed must not keep its title taken.
  discardDraft();
  const text = slides.join("\n\n");
  const title = titleOf(parseDeck(text));
  showDraft(unusedId(OWN_DECK.id), {
    text: insertSlides(frontMatterOf(), title ? text.replace(title, unusedTitle(title)) : text),
    attachments: {},
    origin: "own",
  });
}

/** For a whole deck that the user pastes into the editor, whose front matter could not apply to the edited one. */
export function addPastedDeck(text: string): Promise<void> {
  discardDraft();
  const name = titleOf(parseDeck(text));
  const title = name && unusedTitle(name);
  return addDeck({ text: title === name ? text : withTitle(text, title), attachments: {}, origin: "own" });
}

/** A copy of a file stays external, so that its controllers still need consent. */
export async function duplicateDeck({ text, attachments, images, kind, origin, name }: Deck): Promise<void> {
  await loadDeck();
  const title = unusedTitle(kind === "built-in" ? deckMessages().duplicateTitle(name) : name);
  await addDeck({
    text: title === name ? text : withTitle(text, title),
    attachments,
    ...(images && { images }),
    origin: kind === "built-in" ? "own" : origin,
  });
}

export const renameDeck = (id: string, title: string): Promise<void> =>
  editDeck(id, (text) => withTitle(text, title));

export async function deleteDeck(id: string): Promise<void> {
  const deck = storedDeck(id);
  if (!deck) return;
  // Another deck may take this id, and must not receive its slides.
  useUndoable.setState(({ edits }) => ({ edits: edits.filter(({ deckId }) => deckId !== id) }));
  addUndoable({
    kind: "deleted",
    title: nameOf(deckOf(id)),
    undo: () => addDeck(deck, unusedId(id)),
  });
  await storeDeck(id, undefined);
}

/** Inserts one slide, by default at the end, and lists its deck. Throws if it does not fit. */
export function addSlide(id: string, { text, attachments }: DeckContent, index?: number): Promise<void> {
  const [{ slides, isRefused }, deck, { errors }] = [deckOf(id), contentOf(id), deckMessages()];
  if (isRefused) throw new Error(errors.refused);
  if (slides.length >= DECK_LIMITS.slides) throw new Error(errors.tooMany(DECK_LIMITS.slides));
  const inserted = keepingSources(deckOf(id), deck.text, (all) => insertSlides(all, text, index));
  // An unclosed block would absorb the slide.
  if (parseDeck(inserted).slides.length <= slides.length) throw new Error(errors.refused);
  return addDeck(
    {
      ...deck,
      text: inserted,
      attachments: { ...deck.attachments, ...attachments },
    },
    id,
  );
}

export async function addMoment(moment: DeckMoment, picture?: Promise<string>): Promise<void> {
  const content = await sectionsOf([moment]);
  await loadDeck();
  expectPicture(content, picture);
  await addSlide(currentOwnId(), content);
}

const indexIn = (deckId: string, slideId: string): number =>
  deckOf(deckId).slides.findIndex(({ id }) => id === slideId);

/** A slide's text with its attachment; undefined if the deck no longer has it. */
function slideOf(deckId: string, slideId: string) {
  const [{ text, attachments, slides }, index] = [deckOf(deckId), indexIn(deckId, slideId)];
  const slide = slides[index];
  if (!slide) return undefined;
  const { session } = slide.written;
  const own = Object.entries(attachments).filter(([key]) => session && key === attachmentKey(session));
  const content = { text: splitSections(text).slides[index] ?? "", attachments: Object.fromEntries(own) };
  return { ...slide, index, session, content };
}

/** Drops the attachment of a session that the text no longer has. */
function pruned(deck: StoredDeck, session: string | undefined): StoredDeck {
  if (session === undefined || deck.text.includes(session)) return deck;
  const { [attachmentKey(session)]: _, ...attachments } = deck.attachments;
  return { ...deck, attachments };
}

export async function reorderSlide(deckId: string, slideId: string, to: number): Promise<void> {
  const from = indexIn(deckId, slideId);
  if (from >= 0)
    await editDeck(deckId, (text) => keepingSources(deckOf(deckId), text, (all) => moveSlide(all, from, to)));
}

export async function deleteSlide(deckId: string, slideId: string): Promise<void> {
  const [slide, deck] = [slideOf(deckId, slideId), contentOf(deckId)];
  if (!slide) return;
  const { title, index, content, session } = slide;
  const earlier = deckOf(deckId).slides.slice(0, index);
  // Other slides may be added or moved before the undo.
  const place = (): number => earlier.map(({ id }) => indexIn(deckId, id) + 1).findLast(Boolean) ?? 0;
  addUndoable({
    kind: "deleted",
    deckId,
    title,
    undo: () => addSlide(deckId, content, place()),
  });
  const text = keepingSources(deckOf(deckId), deck.text, (all) => removeSlide(all, index));
  await storeDeck(deckId, pruned({ ...deck, text }, session));
}

/** The blocks that hold a kept slide's picture. Its heading, question, notes and prose are outside them. */
const PICTURE_BLOCKS = ["steps", "session"];

/** The words of a slide's steps, one entry for each step that has any. */
const writtenWords = (section: string): readonly string[] =>
  parseDeck(section).slides[0]?.steps.flatMap(({ text, body }) =>
    (text ?? body) ? JSON.stringify(text ?? body) : [],
  ) ?? [];

/** Asks first if written words would be lost. @returns undefined if the user declines */
function replacePicture(deckId: string, slideId: string, by: DeckContent): Promise<void> | undefined {
  const [slide, deck] = [slideOf(deckId, slideId), contentOf(deckId)];
  if (!slide) return Promise.resolve();
  // Without a block of its own, a question can be part of the replaced session.
  const question = blockNamed(rowsOf(slide.content.text), "question") ? [] : ["question"];
  const replaced = withBlocksOf(slide.content.text, by.text, [...question, ...PICTURE_BLOCKS]);
  const kept = writtenWords(replaced);
  const lost = writtenWords(slide.content.text).filter((words) => !kept.includes(words)).length;
  if (lost > 0 && !confirm(deckMessages().losesCaptions(slide.title, lost))) return undefined;
  const text = editSlides(deck.text, (slides) => slides.with(slide.index, replaced));
  const attachments = { ...deck.attachments, ...by.attachments };
  return storeWithPictures(deckId, pruned({ ...deck, text, attachments }, slide.session));
}

/** Replaces a kept slide's session, view and steps. Without `picture`, it keeps the one that is being drawn. */
export async function replaceMoment(
  deckId: string,
  slideId: string,
  by: DeckMoment,
  picture?: Promise<string>,
): Promise<void> {
  const content = await sectionsOf([by]);
  const slide = slideOf(deckId, slideId);
  if (!slide) return;
  expectPicture(content, picture ?? pictures.get(attachmentKey(slide.session ?? "")));
  const stored = replacePicture(deckId, slideId, content);
  if (!stored) return;
  addUndoable({
    kind: "replaced",
    deckId,
    title: slide.title,
    undo: () => replacePicture(deckId, slideId, slide.content),
  });
  await stored;
}

/** Keeps the presented deck, slide and step in the address, so that a reload returns there. */
import { unlessThrown } from "../../../../shared/unless-thrown";
import { currentAddress, setQueryParam } from "../../core/navigation/address";
import { useUi } from "../../core/settings/ui-store";
import { readDeckFile } from "./deck-file";
import { listDeck, showOpenedDeck, type Deck } from "./deck-list";
import { loadDeck, storeDraft, storedDeck } from "./deck-store";
import { dataAsset, fileOf, usedImages } from "./images/deck-images";
import { indexOf } from "./presentation-reducer";
import { usePresentation } from "./presentation-store";

/** Names the deck on the stage with its slide and step, or removes that name. */
export function setDeckAddress(param: "lecture" | "deck", name: string | null): void {
  setQueryParam(param, name);
  const { searchParams } = currentAddress();
  const state = usePresentation.getState();
  const isShown = state.shown !== null && (searchParams.has("lecture") || searchParams.has("deck"));
  setQueryParam("slide", isShown ? String(indexOf(state) + 1) : null);
  // A lesson that follows the deck has its own step.
  if (!searchParams.has("lesson"))
    setQueryParam("step", isShown && state.step ? String(state.step + 1) : null);
}

const FILE_KEY = "kubarium.presented-file";

/** An opened file is not among the stored decks, so the tab keeps it while it is presented. */
interface PresentedFile extends Pick<Deck, "id" | "text" | "origin"> {
  readonly fileName: string;
  readonly images: readonly (readonly [name: string, address: string])[];
}

function keepFile(deck: Deck | undefined): void {
  unlessThrown(() => sessionStorage.removeItem(FILE_KEY));
  if (deck?.fileName === undefined) return;
  const { id, text, origin, fileName } = deck;
  const store = (images: PresentedFile["images"]): void =>
    sessionStorage.setItem(FILE_KEY, JSON.stringify({ id, text, origin, fileName, images }));
  // If the images exceed the quota, the text stays, and its slides report them as missing.
  unlessThrown(() => {
    store([]);
    store(
      usedImages(deck).flatMap(({ name, image, data }) => (data ? [] : [[name, fileOf(image)] as const])),
    );
  });
}

/** Lists the deck with this id. @returns false if this browser does not have it */
export async function listLinkedDeck(id: string): Promise<boolean> {
  await loadDeck();
  if (storedDeck(id)) {
    listDeck(id);
    return true;
  }
  const file: PresentedFile | null | undefined = unlessThrown(() =>
    JSON.parse(sessionStorage.getItem(FILE_KEY) ?? "null"),
  );
  if (file?.id !== id) return false;
  const assets = file.images.map(([name, address]) => dataAsset(name, address));
  showOpenedDeck(file.fileName, await readDeckFile(file.text, file.origin, assets), file.origin);
  return true;
}

/** The personal deck or the file that the address names. */
let linked: Deck | undefined;

function followPresentation(): void {
  const { shown, deck } = usePresentation.getState();
  const before = linked;
  linked = shown && useUi.getState().present && deck.kind !== "built-in" ? deck : undefined;
  if (!linked && !before) return;
  setDeckAddress("deck", linked?.id ?? null);
  if (linked === before) return;
  keepFile(linked);
  if (linked) storeDraft(linked.id);
}

usePresentation.subscribe(followPresentation);
useUi.subscribe(({ present }, before) => present !== before.present && followPresentation());

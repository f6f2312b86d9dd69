/** The deck's commands for menus, the panel, dropped files and `kubarium.deck`. */
import { formatCaption } from "../../i18n/captions";
import { deckMessages } from "../../i18n/deck";
import { text } from "../../i18n/text";
import { currentScene } from "../store/cluster-store";
import { captureMoment, type Moment } from "../store/moment";
import { isLayerOpen, openLayer, useNavigation } from "../store/navigation";
import { toast } from "../store/ui-store";
import { readDeck, writeDeck } from "./deck-file";
import { addMoments, editDeck, loadDeck, replaceMoment, showOpenedDeck, useDeck } from "./deck-store";
import { addThumbnail, MAX_TITLE_LENGTH, newMomentId, type DeckMoment } from "./edits";
import { outlineOf } from "./outline";
import { presentDeck, showMomentAt } from "./presentation";
import { captureThumbnail } from "./thumbnail";

function defaultTitle(): string {
  const beat = currentScene()?.beat;
  return beat ? formatCaption(beat).sentence : text.top.views[useNavigation.getState().diagram.view];
}

/** Stores the displayed moment first, and its picture, which takes longer, afterwards. */
async function capture(
  id: string,
  title: string,
  store: (moment: DeckMoment) => Promise<void>,
): Promise<void> {
  const moment = captureMoment();
  const picture = captureThumbnail();
  // A tour sets the displayed time itself, after its moment has opened.
  const outline = isLayerOpen("tour") ? "" : outlineOf(currentScene());
  await store({ ...(await moment), id, title: title.slice(0, MAX_TITLE_LENGTH), thumbnail: "", outline });
  void picture.then((thumbnail) => editDeck(addThumbnail(id, thumbnail)));
}

const keep = (title = defaultTitle()): Promise<void> =>
  capture(newMomentId(), title, (moment) => addMoments([moment]));

export async function keepMoment(): Promise<void> {
  await keep();
  const { own, storageError } = useDeck.getState();
  if (!isLayerOpen("deck") && storageError === null)
    toast("info", deckMessages().kept(own.length), deckMessages().keptHint);
}

export const replaceWithDisplayed = (id: string): Promise<void> =>
  capture(id, "", (moment) => replaceMoment(id, moment));

/** Lists a file's deck in the panel, and leaves the user's deck as it is. */
export function openDeckFile(name: string, content: string, origin: Moment["origin"] = "external"): void {
  showOpenedDeck(name, readDeck(content, origin));
  openLayer({ name: "deck" });
}

/** Presents the listed deck. If that is empty, opens the panel, which explains how to fill it. */
export async function presentOrExplain(): Promise<void> {
  if ((await loadDeck()).length > 0) await presentDeck();
  else openLayer({ name: "deck" });
}

/** `kubarium.deck`. All but `keep` refer to the deck that the panel lists. */
export interface DeckApi {
  /** Appends the displayed moment to the user's deck. The title defaults to the caption. */
  readonly keep: (title?: string) => Promise<void>;
  readonly list: () => Promise<readonly Pick<Moment, "title" | "notes" | "time">[]>;
  /** Shows a moment, paused. The first has index 0. */
  readonly show: (index: number) => Promise<void>;
  /** The text of a deck file. */
  readonly save: () => Promise<string>;
  /** Opens a deck file beside the user's deck. On invalid input, rejects with a message and changes nothing. */
  readonly open: (text: string) => Promise<void>;
}

/** Scripts have no type checks, and anything but text would make the deck's file invalid. */
function requireText(value: unknown): string {
  if (typeof value !== "string") throw new TypeError(`expected a string, not ${typeof value}`);
  return value;
}

export const deckApi: DeckApi = {
  keep: async (title) => keep(title === undefined ? title : requireText(title)),
  list: async () => (await loadDeck()).map(({ title, notes, time }) => ({ title, notes, time })),
  show: showMomentAt,
  save: async () => writeDeck(await loadDeck()),
  // As with `kubarium.open`, a script needs no consent for a controller's code.
  open: async (content) => openDeckFile(deckMessages().fromScript, requireText(content), "own"),
};

/** The deck's commands for menus, the panel, dropped files and `kubarium.deck`. */
import { formatCaption } from "../../../i18n/captions";
import { deckMessages } from "../../../i18n/deck";
import { text } from "../../../i18n/text";
import { storyTrack } from "../../core/playback/story";
import { trackAt } from "../../core/playback/tracks";
import { useSlide } from "../../core/session/slide";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import { captureMoment, currentView, type Moment } from "../../core/session/moment";
import { isLayerOpen, openLayer, useNavigation } from "../../core/navigation/navigation";
import { toast } from "../../core/settings/ui-store";
import { readDeck, writeDeck } from "./deck-file";
import { listUsersDeck, ownMoments, showOpenedDeck } from "./catalog";
import { addMoments, editDeck, loadDeck, replaceMoment, useDeck } from "./deck-store";
import { addThumbnail, hasSteps, MAX_TITLE_LENGTH, newMomentId, type DeckMoment } from "./edits";
import { captureWithSteps, displayedAction } from "./moment-with-steps";
import { outlineOf } from "./outline";
import { presentDeck, showMomentAt } from "./presentation";
import { usePresentation } from "./presentation-store";
import { captureThumbnail } from "./thumbnail";

function defaultTitle(): string {
  const track = trackAt("stations") ?? trackAt("tour");
  const beat = currentScene()?.beat;
  const caption = track?.steps[track.index]?.caption ?? (beat && formatCaption(beat));
  const title = caption?.sentence ?? text.top.views[useNavigation.getState().diagram.view];
  return title.slice(0, MAX_TITLE_LENGTH);
}

/** The first caption of the displayed story names its action. */
const actionTitle = (): string =>
  storyTrack().steps[0]?.caption.sentence.slice(0, MAX_TITLE_LENGTH) ?? defaultTitle();

/** Stores the displayed moment first, and its picture, which takes longer, afterwards. */
async function capture(
  id: string,
  content: Promise<Moment | undefined>,
  store: (moment: DeckMoment) => Promise<void>,
): Promise<void> {
  const picture = captureThumbnail();
  // A tour sets the displayed time itself, after its moment has opened.
  const outline = isLayerOpen("tour") ? "" : outlineOf(currentScene());
  const [moment, { session, time, view }] = await Promise.all([content, captureMoment()]);
  if (!moment) throw new Error(deckMessages().errors.noAction);
  const still = moment.plays && { session, time, view, outline };
  await store({ ...moment, id, still, thumbnail: "", outline: still ? "" : outline });
  void picture.then((thumbnail) => editDeck(addThumbnail(id, thumbnail)));
}

const keep = (
  title = defaultTitle(),
  content: Promise<Moment | undefined> = captureMoment(),
): Promise<void> =>
  capture(newMomentId(), content, (moment) =>
    addMoments([{ ...moment, title: title.slice(0, MAX_TITLE_LENGTH) }]),
  );

const keepWithSteps = (title = actionTitle()): Promise<void> => keep(title, captureWithSteps());

/** Keeps the displayed action with its steps. A tour or an inside view has its own, and is kept as it is. */
export async function keepAsSlide(): Promise<void> {
  const hasStory = displayedAction(useCluster.getState()) && storyTrack().steps.length > 0;
  await (hasStory && !isLayerOpen("tour") && !isLayerOpen("inside") ? keepWithSteps() : keep());
  if (isLayerOpen("deck") || useDeck.getState().storageError !== null) return;
  toast("info", deckMessages().kept(ownMoments().length), deckMessages().keptHint);
}

const ownMoment = (id: string): DeckMoment | undefined => ownMoments().find((moment) => moment.id === id);

/** A moment that plays still does so afterwards. On one of its own steps, only its view is replaced. */
async function replacementOf(moment: DeckMoment | undefined): Promise<Moment> {
  if (!moment?.plays) return captureMoment();
  const { shown } = usePresentation.getState();
  if (shown?.session === moment.session && useSlide.getState().slide?.isRecorded)
    return {
      ...moment,
      view: { ...currentView(), tour: moment.view.tour, inside: moment.view.inside, beat: null },
    };
  return (hasSteps(moment) && (await captureWithSteps())) || captureMoment();
}

export const replaceWithDisplayed = (id: string): Promise<void> =>
  capture(id, replacementOf(ownMoment(id)), (moment) => replaceMoment(id, moment));

/** Lists a file's deck in the panel, and leaves the user's deck as it is. */
export function openDeckFile(name: string, content: string, origin: Moment["origin"] = "external"): void {
  showOpenedDeck(name, readDeck(content, origin));
  openLayer({ name: "deck" });
}

/** Presents the user's deck or file. If that is empty, opens the panel, which explains how to fill it. */
export async function presentOrExplain(): Promise<void> {
  listUsersDeck();
  if ((await loadDeck()).length > 0) await presentDeck();
  else openLayer({ name: "deck" });
}

/** `kubarium.deck`. All but `keep` refer to the deck that the panel lists. */
export interface DeckApi {
  /** Appends the displayed moment to the user's deck. The title defaults to the caption. */
  readonly keep: (title?: string, options?: { readonly withSteps?: boolean }) => Promise<void>;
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
  keep: async (title, options) =>
    (options?.withSteps ? keepWithSteps : keep)(title === undefined ? title : requireText(title)),
  list: async () => (await loadDeck()).map(({ title, notes, time }) => ({ title, notes, time })),
  show: showMomentAt,
  save: async () => writeDeck(await loadDeck()),
  // As with `kubarium.open`, a script needs no consent for a controller's code.
  open: async (content) => openDeckFile(deckMessages().fromScript, requireText(content), "own"),
};

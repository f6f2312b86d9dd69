/** The deck's commands for menus, the panel, dropped files and `kubarium.deck`. */
import { DECK_LIMITS } from "../../../../shared/contracts/slides";
import { formatCaption } from "../../../i18n/captions";
import { deckMessages } from "../../../i18n/deck";
import { moveMessages } from "../../../i18n/moves";
import { text } from "../../../i18n/text";
import type { DeckAsset } from "../../core/navigation/layers";
import { storyTrack } from "../../core/playback/story";
import { trackAt } from "../../core/playback/tracks";
import { useSlide } from "../../core/session/slide";
import { currentScene, useCluster } from "../../core/scene/cluster-store";
import { captureMoment, type Moment } from "../../core/session/moment";
import { currentView } from "../../core/session/moment-view";
import { closeLayer, isLayerOpen, openLayer, useNavigation } from "../../core/navigation/navigation";
import { toast, useUi } from "../../core/settings/ui-store";
import "./address";
import { readDeckFile, writeDeck } from "./deck-file";
import {
  keepOpenedVersion,
  listDeck,
  listedDeck,
  listUsersDeck,
  parseDeck,
  problemText,
  showOpenedDeck,
  type DeckSlide,
} from "./deck-list";
import { loadDeck, useDeck } from "./deck-store";
import { fileOf, usedImages } from "./images/deck-images";
import { finishFlight } from "../../core/scene/flight";
import { hasSteps, withoutSteps, type DeckMoment } from "./kept-slide";
import { captureWithSteps, displayedAction } from "./moment-with-steps";
import { outlineOf } from "./outline";
import { addMoment, replaceMoment } from "./own-decks";
import { presentDeck, showMomentAt } from "./presentation";
import { usePresentation } from "./presentation-store";
import { loadMoment, momentsOf } from "./slide-moments";
import { captureThumbnail } from "./thumbnail";

function defaultTitle(): string {
  const track = trackAt("stations") ?? trackAt("tour");
  const beat = currentScene()?.beat;
  const caption = track?.steps[track.index]?.caption ?? (beat && formatCaption(beat));
  const title = caption?.sentence ?? text.top.views[useNavigation.getState().diagram.view];
  return title.slice(0, DECK_LIMITS.title);
}

/** The first caption of the displayed story names its action. */
const actionTitle = (): string =>
  storyTrack().steps[0]?.caption.sentence.slice(0, DECK_LIMITS.title) ?? defaultTitle();

/** Stores the displayed moment first, and its picture, which takes longer, afterwards. */
async function capture(
  content: Promise<Moment | undefined>,
  store: (moment: DeckMoment, picture: Promise<string>) => Promise<void>,
): Promise<void> {
  finishFlight();
  const picture = captureThumbnail();
  // A tour sets the displayed time itself, after its moment has opened.
  const outline = isLayerOpen("tour") ? "" : outlineOf(currentScene());
  const [moment, { session, time, view }] = await Promise.all([content, captureMoment()]);
  if (!moment) throw new Error(deckMessages().errors.noAction);
  const still = moment.plays && { session, time, view, outline };
  await store({ ...moment, id: "", still, thumbnail: "", outline: still ? "" : outline }, picture);
}

const keep = (
  title = defaultTitle(),
  content: Promise<Moment | undefined> = captureMoment(),
): Promise<void> =>
  capture(content, (moment, picture) =>
    addMoment({ ...moment, title: title.slice(0, DECK_LIMITS.title) }, picture),
  );

const keepWithSteps = (title = actionTitle()): Promise<void> => keep(title, captureWithSteps());

/** Keeps the displayed action with its steps. A tour or an inside view has its own, and is kept as it is. */
export async function keepAsSlide(): Promise<void> {
  const hasStory = displayedAction(useCluster.getState()) && storyTrack().steps.length > 0;
  await (hasStory && !isLayerOpen("tour") && !isLayerOpen("inside") ? keepWithSteps() : keep());
  if (isLayerOpen("deck") || useDeck.getState().storageError !== null) return;
  toast("info", deckMessages().kept(listedDeck().slides.length), deckMessages().keptHint);
}

/** A moment that plays still does so afterwards. On one of its own steps, only its view is replaced. */
async function replacementOf(moment: DeckMoment): Promise<Moment> {
  if (!moment.plays) return captureMoment();
  const { shown } = usePresentation.getState();
  if (shown?.session === moment.session && useSlide.getState().slide?.isRecorded)
    return {
      ...moment,
      view: { ...currentView(), tour: moment.view.tour, inside: moment.view.inside, beat: null },
    };
  return (hasSteps(moment) && (await captureWithSteps())) || captureMoment();
}

/** Keeps the slide's position, title, opening words, question and notes. */
export async function replaceWithDisplayed(deckId: string, slide: DeckSlide): Promise<void> {
  const old = await loadMoment(slide);
  await capture(replacementOf(old), (moment, picture) =>
    replaceMoment(deckId, slide.id, { ...old, plays: undefined, ...moment }, picture),
  );
}

export async function removeSteps(deckId: string, slide: DeckSlide): Promise<void> {
  await replaceMoment(deckId, slide.id, withoutSteps(await loadMoment(slide)));
}

/** Lists a file's deck in the panel, beside the personal decks. A presented file stays on the projector. */
export async function openDeckFile(
  name: string,
  content: string,
  assets?: readonly DeckAsset[],
): Promise<void> {
  const opened = await readDeckFile(content, "external", assets);
  keepOpenedVersion(name, opened.text);
  showOpenedDeck(name, opened, "external");
  const [{ id, problems, slides }, { shown, deck }] = [listedDeck(), usePresentation.getState()];
  const isValid = problems.length === 0 && slides.every(({ written }) => written.problems.length === 0);
  if (isValid && shown && deck.id === id && useUi.getState().present) closeLayer("deck");
  else openLayer({ name: "deck" });
}

/** Like `openDeckFile`, but the panel stays closed, and a lecture stays listed. */
export async function addDeckFile(
  name: string,
  content: string,
  assets: readonly DeckAsset[],
): Promise<void> {
  const deck = await readDeckFile(content, "external", assets);
  const before = listedDeck();
  showOpenedDeck(name, deck, "external");
  if (before.kind === "built-in") listDeck(before.id);
}

/** As with `kubarium.open`, a script needs no consent for a controller's code. */
async function openFromScript(content: string): Promise<void> {
  const deck = await readDeckFile(content, "own");
  const { problems, slides } = parseDeck(deck.text);
  const errors = [...problems, ...slides.flatMap((slide) => slide.problems)].map((problem) =>
    moveMessages().atLine(problem.line, problemText(problem)),
  );
  // The text of a JSON file is generated, so its lines would mean nothing to the caller.
  if (errors.length > 0 && deck.text === content) throw new Error(errors.join("\n"));
  showOpenedDeck(deckMessages().fromScript, deck, "own");
  openLayer({ name: "deck" });
}

/** Presents the user's deck or file. If that is empty, opens the panel, which explains how to fill it. */
export async function presentOrExplain(): Promise<void> {
  listUsersDeck();
  if ((await loadDeck()).slides.length > 0) await presentDeck();
  else openLayer({ name: "deck" });
}

/** `kubarium.deck`. All but `keep` refer to the deck that the panel lists. */
export interface DeckApi {
  /** Appends the displayed moment to the current personal deck. The title defaults to the caption. */
  readonly keep: (title?: string, options?: { readonly withSteps?: boolean }) => Promise<void>;
  readonly list: () => Promise<readonly Pick<Moment, "title" | "notes" | "time">[]>;
  /** Shows a moment, paused. The first has index 0. */
  readonly show: (index: number) => Promise<void>;
  /** The text of a deck file: JSON with each slide's session and the images, or the Markdown exactly as written. */
  readonly save: (options?: { readonly format?: "json" | "markdown" }) => Promise<string>;
  /** Opens a deck file beside the personal decks. On invalid input, rejects with a message and changes nothing. */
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
  async list() {
    const listed = [];
    for (const slide of (await loadDeck()).slides) {
      // A slide that cannot be opened is still listed.
      const { title, notes, time } = await loadMoment(slide).catch(() => ({ ...slide, time: 0 }));
      listed.push({ title, notes, time });
    }
    return listed;
  },
  show: (index) => loadDeck().then(() => showMomentAt(index)),
  async save(options) {
    const format = requireText(options?.format ?? "json");
    if (format === "markdown") return (await loadDeck()).text;
    if (format !== "json") throw new TypeError(`expected the format "json" or "markdown", not "${format}"`);
    const deck = await loadDeck();
    return writeDeck(
      await momentsOf(deck),
      usedImages(deck).map(({ name, image }) => [name, fileOf(image)]),
    );
  },
  open: async (content) => openFromScript(requireText(content)),
};

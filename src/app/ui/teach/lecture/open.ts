/** Presents the lecture, and keeps the address and the language in line with it. */
import english from "../../../lessons/lecture/en.md?raw";
import type { Lecture } from "../../../lessons/lecture/lecture";
import { readLecture } from "../../../lessons/lecture/read-lecture";
import { useLanguage } from "../../core/actions/language";
import { showOpenedDeck, useDeck } from "../deck/deck-store";
import type { DeckMoment } from "../deck/edits";
import { presentDeck, usePresentation } from "../deck/presentation";
import { setQueryParam } from "../../core/navigation/address";
import { momentsOfLecture } from "./moments";
import { slideIndexOf } from "./slide-number";

let moments: readonly DeckMoment[] = [];

/** The lecture in the page's language, even if that changes while the translation loads. */
async function loadLecture(): Promise<Lecture> {
  const isGerman = (): boolean => useLanguage.getState().language === "de";
  const translation = isGerman() ? await import("../../../lessons/lecture/de.md?raw") : undefined;
  return readLecture(english, isGerman() ? translation?.default : undefined);
}

function list(lecture: Lecture): void {
  moments = momentsOfLecture(lecture);
  showOpenedDeck(lecture.title, moments);
}

const isListed = (): boolean => useDeck.getState().opened?.moments === moments;

/** Opens the slide that the address names, or else the step where the lecture was left. */
export async function openLecture(): Promise<void> {
  const slide = new URLSearchParams(location.search).get("slide");
  list(await loadLecture());
  await presentDeck(slide === null ? undefined : slideIndexOf(slide, moments.length));
}

usePresentation.subscribe(({ shown }, before) => {
  if (shown === before.shown) return;
  const index = moments.findIndex(({ id }) => id === shown?.id);
  setQueryParam("lecture", index < 0 ? null : "");
  setQueryParam("slide", index < 0 ? null : String(index + 1));
});

// If the translation cannot be loaded, the slides keep their language.
useLanguage.subscribe(() => {
  if (!isListed()) return;
  loadLecture()
    .then((lecture) => isListed() && list(lecture))
    .catch(() => undefined);
});

/** Presents the lecture, and keeps the address and the language in line with it. */
import english from "../../lessons/lecture/en.md?raw";
import { readLecture } from "../../lessons/lecture/read-lecture";
import { useLanguage } from "../actions/language";
import { showOpenedDeck, useDeck } from "../deck/deck-store";
import type { DeckMoment } from "../deck/edits";
import { presentDeck, usePresentation } from "../deck/presentation";
import { setQueryParam } from "../store/address";
import { momentsOfLecture } from "./moments";
import { slideIndexOf } from "./slide-number";

let moments: readonly DeckMoment[] = [];

async function listLecture(): Promise<void> {
  const isGerman = useLanguage.getState().language === "de";
  const translation = isGerman ? await import("../../lessons/lecture/de.md?raw") : undefined;
  const lecture = readLecture(english, translation?.default);
  moments = momentsOfLecture(lecture);
  showOpenedDeck(lecture.title, moments);
}

/** Opens the slide that the address names, or else the first. */
export async function openLecture(): Promise<void> {
  const slide = new URLSearchParams(location.search).get("slide");
  await listLecture();
  await presentDeck(slideIndexOf(slide, moments.length));
}

usePresentation.subscribe(({ shown }, before) => {
  if (shown === before.shown) return;
  const index = moments.findIndex(({ id }) => id === shown?.id);
  setQueryParam("lecture", index < 0 ? null : "");
  setQueryParam("slide", index < 0 ? null : String(index + 1));
});

// If the translation cannot be loaded, the slides keep their language.
useLanguage.subscribe(() => {
  if (useDeck.getState().opened?.moments === moments) listLecture().catch(() => undefined);
});

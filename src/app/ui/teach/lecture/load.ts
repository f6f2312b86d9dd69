import english from "../../../lessons/lecture/en.md?raw";
import type { Lecture } from "../../../lessons/lecture/lecture";
import { readLecture } from "../../../lessons/lecture/read-lecture";
import { useLanguage } from "../../core/actions/language";
import type { DeckMoment } from "../deck/edits";
import { momentsOfLecture } from "./moments";

/** The lecture in the page's language, even if that changes while the translation loads. */
export async function loadLectureDeck(): Promise<{ lecture: Lecture; moments: readonly DeckMoment[] }> {
  const isGerman = (): boolean => useLanguage.getState().language === "de";
  const translation = isGerman() ? await import("../../../lessons/lecture/de.md?raw") : undefined;
  const lecture = readLecture(english, isGerman() ? translation?.default : undefined);
  return { lecture, moments: momentsOfLecture(lecture) };
}

import {
  findLecture,
  DEFAULT_LECTURE,
  LECTURES,
  loadLectureText,
  type Lecture,
} from "../../../lessons/units/lectures";
import { builtInOpened } from "../../core/session/built-in-content";
import { useLanguage } from "../../core/actions/language";
import { putDeck, useDeckList, OWN_DECK, type Deck } from "../deck/deck-list";

/** A class's stored votes refer to these ids. */
const deckIdOf = (lecture: Lecture): string =>
  lecture === DEFAULT_LECTURE ? "lecture" : `lecture/${lecture.name}`;

export const lectureOfDeck = (id: string): Lecture | undefined =>
  LECTURES.find((lecture) => deckIdOf(lecture) === id);

/** Adds a lecture in the page's language, even if that changes while it loads. */
export async function addLectureToDeckList(lecture: Lecture): Promise<Deck> {
  const { language } = useLanguage.getState();
  const text = await loadLectureText(lecture, language);
  if (language !== useLanguage.getState().language) return addLectureToDeckList(lecture);
  const id = deckIdOf(lecture);
  if (useDeckList.getState().decks[id]?.text !== text)
    putDeck({ id, kind: "built-in", origin: "own", text, attachments: {} });
  const deck = useDeckList.getState().decks[id] ?? OWN_DECK;
  builtInOpened(deck.slides);
  return deck;
}

/** An unknown name means the first lecture. */
export const addNamedLecture = (name: string | null | undefined): Promise<Deck> =>
  addLectureToDeckList(findLecture(name) ?? DEFAULT_LECTURE);

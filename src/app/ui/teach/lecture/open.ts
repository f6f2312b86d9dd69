/** Presents a lecture, and keeps the address and the language in line with it. */
import type { AddressParams } from "../../../../shared/contracts/address-params";
import { deckMessages } from "../../../i18n/deck";
import { slideFileMessages } from "../../../i18n/slide-files";
import {
  findLecture,
  DEFAULT_LECTURE,
  lectureParam,
  LECTURES,
  type Lecture,
} from "../../../lessons/units/lectures";
import { useLanguage } from "../../core/actions/language";
import { attempt } from "../../core/actions/requests";
import { setQueryParam } from "../../core/navigation/address";
import { openLayer } from "../../core/navigation/navigation";
import { toast } from "../../core/settings/ui-store";
import { listLinkedDeck, setDeckAddress } from "../deck/address";
import { listDeck, useDeckList } from "../deck/deck-list";
import { presentDeck } from "../deck/presentation";
import type { Presentation } from "../deck/presentation-reducer";
import { usePresentation } from "../deck/presentation-store";
import { addLectureToDeckList, lectureOfDeck } from "./load";
import { slideIndexOf } from "./slide-number";
import { pageLocation } from "../../core/navigation/page-source";

export { addLectureToDeckList, LECTURES, type Lecture };

/** Without a slide, opens the step where the lecture was left. */
export async function openLecture(lecture: Lecture, index?: number, step?: number): Promise<void> {
  listDeck((await addLectureToDeckList(lecture)).id);
  await presentDeck(index, step);
}

async function openLinkedDeck(id: string, index?: number, step?: number): Promise<void> {
  if (await listLinkedDeck(id)) return presentDeck(index, step);
  setDeckAddress("deck", null);
  toast("info", deckMessages().notHere, deckMessages().notHereHint);
}

/** Opens the lecture or deck and the step that the address names, and the handout or the manifests if it asks. */
export async function openLinkedLecture(): Promise<void> {
  const params: AddressParams = new URLSearchParams(pageLocation().search);
  const [index, step] = [params.get("slide"), params.get("step")].map((text) => slideIndexOf(text, Infinity));
  const deckId = params.get("deck");
  if (deckId !== null) return openLinkedDeck(deckId, index, step);
  const lecture = findLecture(params.get("lecture"));
  await openLecture(lecture ?? DEFAULT_LECTURE, index, step);
  const { unknownLecture, knownLectures } = deckMessages();
  if (!lecture) toast("info", unknownLecture, knownLectures(LECTURES.map(({ name }) => name).join(", ")));
  if (params.has("manifests")) {
    setQueryParam("manifests", null);
    attempt(
      slideFileMessages().open,
      import("../deck/slide-files").then(({ openSlideFiles }) => openSlideFiles()),
    );
  }
  if (!params.has("handout")) return;
  setQueryParam("handout", null);
  openLayer({ name: "export", source: "deck", format: "handout" });
}

const shownLecture = ({ shown, deck }: Presentation): Lecture | undefined =>
  shown ? lectureOfDeck(deck.id) : undefined;

usePresentation.subscribe((state, before) => {
  const lecture = shownLecture(state);
  if (lecture ?? shownLecture(before)) setDeckAddress("lecture", lecture ? lectureParam(lecture) : null);
});

// If a translation cannot be loaded, the slides keep their language.
useLanguage.subscribe(() => {
  for (const lecture of Object.keys(useDeckList.getState().decks).flatMap((id) => lectureOfDeck(id) ?? []))
    addLectureToDeckList(lecture).catch(() => undefined);
});

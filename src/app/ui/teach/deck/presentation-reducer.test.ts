import { expect, it } from "vitest";
import { fc } from "../../../../testing/harness/property";
import { listedDeck, showOpenedDeck } from "./deck-list";
import { viewOf } from "./view-data";
import type { DeckMoment } from "./kept-slide";
import { NO_PRESENTATION, openingStep, placeIn, reducePresentation, targetOf } from "./presentation-reducer";

showOpenedDeck("talk", { text: "## a\n## b\n## c", attachments: {} }, "own");
const deck = listedDeck();
const moments = deck.slides.map(({ id }): DeckMoment => ({
  id,
  title: id,
  notes: "",
  session: "",
  time: 0,
  view: viewOf({}),
  origin: "own",
  thumbnail: "",
  outline: "",
}));
const at = (index: number, step: number) =>
  reducePresentation(NO_PRESENTATION, { type: "slide-opened", deck, moment: moments[index]!, step });

it("leads a burst of presses to the same step as single presses", async () => {
  const counts = [3, 1, 2];
  const places = counts.flatMap((length, index) => Array.from({ length }, (_, step) => ({ index, step })));
  await fc.assert(
    fc.property(fc.array(fc.constantFrom(1, 1, -1)), (presses) => {
      const last = presses.reduce<number>((from, by) => (places[from + by] ? from + by : from), 0);
      expect(targetOf({ ...at(0, 0), presses }, counts)).toMatchObject({
        ...places[last],
        count: presses.length,
      });
    }),
  );
});

it("leaves the presses that follow a slide with unknown steps", () => {
  const target = targetOf({ ...at(2, 0), presses: [-1, -1, -1] }, [3, undefined, 2]);
  expect(target).toMatchObject({ index: 1, step: Infinity, count: 1 });
});

it("returns to a presented step, and to the nearest slide for one that does not exist", () => {
  const state = reducePresentation(at(2, 1), { type: "step-presented" });
  expect([undefined, 99, -1].map((wanted) => placeIn(state, deck, wanted))).toEqual([
    { index: 2, step: 1 },
    { index: 2, step: 1 },
    { index: 0, step: 0 },
  ]);
});

it("keeps the last version of the deck that has the shown slide", () => {
  const edited = { ...deck, slides: deck.slides.slice(1) };
  expect(reducePresentation(at(0, 0), { type: "deck-edited", deck: edited }).deck).toBe(deck);
  expect(reducePresentation(at(1, 0), { type: "deck-edited", deck: edited }).deck).toBe(edited);
});

it("drops the presses that would pass the question of a slide that was still opening", () => {
  expect([1, -1].map((questionAt) => openingStep([1, 1, 1, 1], 0, 4, questionAt))).toEqual([
    { step: 1, count: 4 },
    { step: 3, count: 3 },
  ]);
});

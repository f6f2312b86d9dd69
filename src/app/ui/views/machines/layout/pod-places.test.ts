import { expect, it } from "vitest";
import { bottom, overlap, rect, right } from "../../shared/kit/geometry";
import { testStageGeometry } from "../testing/stage-geometry";
import { hasName, placePods, VOLUME_HEIGHT, type PodNeeds, type PodPlace } from "./pod-places";

const PLAN = testStageGeometry().plans.get("worker-1")!;
const NEEDS: PodNeeds = { slots: 1, letters: 9, volumes: false, opened: [], named: [] };
const error = (slot: number) => ({ slot, w: 9.3, isError: true });

/** Places pods beside text of 20 px. */
const place = (w: number, h: number, needs: Partial<PodNeeds>): PodPlace[] => [
  ...placePods({ ...PLAN, form: "large", pods: rect(0, 0, w, h) }, { ...NEEDS, ...needs }).values(),
];

it.each([
  [385, 100, 1, "tile", 124, 96],
  [385, 100, 3, "tile", 124, 96],
  [385, 100, 4, "tile", 91, 96],
  [385, 100, 6, "tile", 124, 47],
  [385, 100, 14, "square", 44, 44],
  [385, 100, 36, "square", 24, 24],
  [385, 100, 110, "dot", 12, 12],
  [185, 95, 2, "tile", 89, 95],
  [105, 45, 2, "square", 44, 44],
  [105, 45, 3, "square", 29, 29],
  [200, 50, 2, "tile", 97, 50],
])("in %i×%i, draws each of %i pods as a %s of %i×%i", (w, h, slots, level, podW, podH) => {
  const sizes = place(w, h, { slots }).map((one) => [one.level, one.w, one.h]);
  expect(sizes).toEqual(Array.from({ length: slots }, () => [level, podW, podH]));
});

it("keeps pods apart and inside their area, whatever they need", () => {
  const variants: Partial<PodNeeds>[] = [
    {},
    { letters: 30, volumes: true },
    { named: [0, 2], opened: [1000] },
    { states: [error(0), error(1), { slot: 2, w: 6, isError: false }] },
  ];
  for (const [w, h] of [
    [385, 100],
    [185, 95],
    [105, 45],
    [200, 50],
    [300, 26],
    [20, 8],
  ] as const)
    for (const slots of [1, 2, 3, 4, 5, 7, 9, 20, 50])
      for (const variant of variants) {
        const places = place(w, h, { slots, ...variant });
        const wrong = places.filter(
          (one) =>
            right(one) > w || bottom(one) > h || places.some((other) => other !== one && overlap(one, other)),
        );
        expect(wrong, JSON.stringify([w, h, slots, variant])).toEqual([]);
      }
});

it("moves no pod when a second or third one is added", () =>
  expect(place(385, 100, { slots: 3 }).slice(0, 2)).toEqual(place(385, 100, { slots: 2 })));

it.each([1, 2, 3, 4, 8, 20])("gives an error its whole word among %i pods", (slots) => {
  const places = place(385, 100, { slots, states: [error(0)] });
  expect(places[0]).toSatisfy((one: PodPlace) => hasName(one) && one.w >= 9.3 * 20);
  expect(places.filter(({ w }) => w >= 24)).toHaveLength(slots);
});

it("widens an error into empty slots before it narrows another pod", () =>
  expect(place(385, 100, { slots: 3, used: 2, states: [error(1)] }).map(({ w }) => w)).toEqual([124, 186]));

it("gives four pods of a dead machine the width for their state", () => {
  const states = [0, 1, 2, 3].map((slot) => ({ slot, w: 5.6, isError: false }));
  expect(place(385, 100, { slots: 4, states }).map(({ w }) => w >= 5.6 * 20)).toEqual([
    true,
    true,
    true,
    true,
  ]);
});

it("keeps a narrated pod's name among squares, unless they would become dots", () => {
  const named = (w: number, slots: number): boolean[] => place(w, 45, { slots, named: [1] }).map(hasName);
  expect([named(200, 3), named(130, 3)]).toEqual([
    [false, true, false],
    [false, false, false],
  ]);
});

it("widens tiles for long names, and leaves room for volumes below them", () => {
  const [first] = place(600, 100, { slots: 2, letters: 24, volumes: true });
  expect(first).toSatisfy(({ w, h }: PodPlace) => w >= 24 * 10.8 && h + VOLUME_HEIGHT <= 100);
});

it("has names of 20 px beside smaller text while the tiles fit, except on a small card", () => {
  const fontIn = (w: number, slots: number): number | undefined =>
    placePods({ ...PLAN, form: "names", pods: rect(0, 0, w, 60) }, { ...NEEDS, slots }).get(0)?.font;
  expect([fontIn(280, 3), fontIn(280, 4), fontIn(185, 1)]).toEqual([20, 16, 16]);
});

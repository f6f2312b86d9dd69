import { expect, it } from "vitest";
import { chooseFit, type Form } from "./forms";

const FORMS: readonly Form[] = [
  { name: "wide", w: 60, h: 20 },
  { name: "beside", w: 40, h: 26 },
  { name: "upright", w: 28, h: 40 },
];
const unmeasured = (): number => 0;
const fit = (w: number, h: number, base: number, forms = FORMS) => {
  const { form, font, share } = chooseFit(forms, { w, h }, base, unmeasured) ?? {};
  return [form, font, share];
};

it("takes the first form that is legible on a projector", () => {
  expect(fit(1184, 496, 16)).toEqual(["wide", 19, 1]);
  expect(fit(756, 496, 16)).toEqual(["beside", 18, 1]);
});

it("takes the narrowest form in an upright frame, even if a wider one fits", () => {
  expect(fit(382, 560, 13)).toEqual(["upright", 13, 1]);
  expect(fit(1200, 1600, 16)).toEqual(["upright", 24, 1]);
});

it("keeps 12 px in a frame that is too small, and takes the form of which most is in view", () => {
  expect(fit(830, 200, 13)).toEqual(["wide", 12, 200 / 240]);
  expect(fit(350, 330, 13)).toEqual(["upright", 12, 330 / 480]);
});

it("lowers the font until the measured picture fits, and not above its limit", () => {
  const forms = [{ name: "flow", w: 20 }];
  const measure = (_: Form, font: number): number => 25 * font;
  expect(chooseFit(forms, { w: 1000, h: 500 }, 16, measure)?.font).toBe(20);
  expect(chooseFit(forms, { w: 1000, h: 500 }, 16, measure, 17)?.font).toBe(17);
});

it("gives a computed height the available size in em", () => {
  expect(fit(1000, 400, 16, [{ name: "rows", w: 10, h: ({ w }) => (w >= 50 ? 10 : 30) }])).toEqual([
    "rows",
    20,
    1,
  ]);
});

import { expect, it } from "vitest";
import { stageLayout, type LayoutInput } from "./layout";
import { slideLayout } from "./slide-layout";

const INPUT: LayoutInput = {
  ...{ area: { w: 1208, h: 496 }, zoom: 1, figures: false, cloud: true, podsOnMasters: false, sized: false },
  masters: ["master-1"],
  zones: [{ name: "", workers: ["worker-1", "worker-2", "worker-3"] }],
};

it.each([1, 3, 5])("fills the slide with the workers during a user's request, with %i masters", (length) => {
  const masters = Array.from({ length }, (_, at) => `master-${at + 1}`);
  const { frames, size, zoom, croppedTop = 0 } = slideLayout({ ...INPUT, masters }, true);
  expect(zoom).toBeGreaterThan(1);
  expect(frames.workers.y * zoom).toBe(croppedTop);
  expect(size.h * zoom - croppedTop).toBeCloseTo(INPUT.area.h, -1);
});

it("keeps the masters in view if they run pods", () => {
  const input = { ...INPUT, podsOnMasters: true };
  expect(slideLayout(input, true)).toEqual(stageLayout(input));
});

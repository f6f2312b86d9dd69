import { expect, it } from "vitest";
import { placeCard } from "./card-placement";

it.each([
  [0, 40],
  [450, 300],
  [900, 600],
])("keeps the card inside the area without covering a component at (%i, %i)", (x, y) => {
  const anchor = { x, y, width: 100, height: 40 };
  const area = { x: 0, y: 40, width: 1000, height: 600 };
  const card = placeCard({ x: 0, y: 0, width: 400, height: 200 }, area, anchor, [anchor]);
  expect(Math.min(card.x, 600 - card.x, card.y - 40, 440 - card.y)).toBeGreaterThanOrEqual(0);
  const gap = Math.max(card.x - x - 100, x - card.x - 400, card.y - y - 40, y - card.y - 200);
  expect(gap).toBeGreaterThan(0);
  expect(gap).toBeLessThan(80);
});

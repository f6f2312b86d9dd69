import { expect, it } from "vitest";
import { crossesRect, rect, type Rect } from "../../shared/kit/geometry";
import { routeInGutters, type End } from "./gutters";

const EM = 10;
const masters = [0, 1, 2].map((at) => rect(13 + 100 * at, 20, 85, 120));
const workers = [0, 1, 2, 3].map((at) => rect(13 + 150 * (at % 2), at < 2 ? 175 : 290, 135, 100));
const heading = rect(13, 155, 120, 15);
const endsOf = (card: Rect): End[] =>
  [25, 50].map((y) => ({ card, box: rect(card.x + 4, card.y + y, card.w - 8, 20) }));

it("joins any two boxes without crossing a card or a heading", () => {
  const obstacles = [...masters, ...workers, heading];
  const ends = [...masters, ...workers].flatMap(endsOf);
  for (const from of ends)
    for (const to of ends.filter((one) => one !== from))
      for (const isWatch of [false, true]) {
        const points = routeInGutters(from, to, isWatch, { em: EM, obstacles });
        expect(obstacles.filter((box) => crossesRect(points.slice(1, -1), box))).toEqual([]);
        expect(points.at(-1)?.[0]).toBe(to.box.x + (isWatch ? to.box.w : 0));
      }
});

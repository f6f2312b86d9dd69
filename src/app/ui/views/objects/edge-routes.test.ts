import { expect, it } from "vitest";
import { withPoints } from "./edge-routes";

const at = (x: number, y: number) =>
  ({ place: { x, y, w: 100, h: 40, gap: 50, density: "full", isLeftOfPods: true } }) as const;

const selects = (from: number, to: number) =>
  ({ edge: { type: "selects" }, from: at(0, from), to: at(150, to) }) as const;

const slanted = (...edges: ReturnType<typeof selects>[]): number =>
  withPoints(edges).filter(({ points: [, a, b] }) => a?.[0] !== b?.[0] && a?.[1] !== b?.[1]).length;

it("draws right angles, unless the lines of two selectors would merge", () => {
  expect(slanted(selects(50, 0), selects(50, 100), selects(250, 200))).toBe(0);
  expect(slanted(selects(0, 100), selects(50, 200))).toBe(2);
});

it("joins cards that are nearly level with a straight line", () => {
  expect(withPoints([selects(0, 6)])[0]?.points.map(([, y]) => y)).toEqual([20, 20, 20, 20]);
});

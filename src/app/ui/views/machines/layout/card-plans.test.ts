import { expect, it } from "vitest";
import { EXTRAS, smallPlan, withExtras, workerPlan } from "./card-plans";
import { bottom, overlap } from "../../shared/kit/geometry";

it.each([
  [264, 209, "names"],
  [204, 209, "names"],
  [150, 209, "names"],
  [240, 180, "tight"],
  [268, 112, "tight"],
  [198, 131, "tight"],
] as const)("keeps bars, chips and rules apart, and above the pods of a %i×%i worker", (w, h, detail) => {
  const plan = withExtras(workerPlan({ w, h }, detail)!, ["capacity", "chips", "rules"]);
  const { head, parts, pods, rules, capacity, chips } = plan;
  const boxes = [head, ...parts.values(), rules!, capacity!, chips!];
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlap(box, other)))).toEqual([]);
  expect(Math.max(...boxes.map(bottom))).toBeLessThanOrEqual(pods.y);
  expect(pods.h).toBeGreaterThanOrEqual(28);
});

it("gives the scheduler's reason a row between the chips and the pods", () => {
  const { chips, rejection, pods } = withExtras(workerPlan({ w: 264, h: 209 }, "names")!, EXTRAS);
  expect([bottom(chips!) <= rejection!.y, bottom(rejection!) <= pods.y]).toEqual([true, true]);
});

it("adds capacity bars without moving the pods, also to a small card", () => {
  for (const plan of [workerPlan({ w: 264, h: 209 }, "names")!, smallPlan({ w: 106, h: 52 })!]) {
    const [without, shown] = [withExtras(plan, []), withExtras(plan, ["capacity"])];
    expect([without.capacity, without.rules]).toEqual([undefined, undefined]);
    expect([shown.capacity, shown.pods]).toEqual([plan.capacity, without.pods]);
  }
});

it("gives a card's only free row to the scheduler's reason, which would otherwise cover the capacity bars", () => {
  const { capacity, chips, rejection, pods } = withExtras(workerPlan({ w: 347, h: 180 }, "names")!, EXTRAS);
  expect([
    bottom(capacity!) <= chips!.y,
    bottom(chips!) <= rejection!.y,
    bottom(rejection!) <= pods.y,
  ]).toEqual([true, true, true]);
});

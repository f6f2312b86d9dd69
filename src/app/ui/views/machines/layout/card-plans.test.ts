import { expect, it } from "vitest";
import { withExtras } from "./card-extras";
import { smallPlan, workerPlan } from "./card-plans";
import { bottom, overlap } from "../../shared/kit/geometry";

const EXTRAS = ["capacity", "chips", "rejection", "rules"] as const;

it.each([
  [264, 209, "names"],
  [204, 209, "names"],
  [150, 209, "names"],
  [240, 180, "tight"],
  [268, 112, "tight"],
  [198, 135, "tight"],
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
  for (const plan of [workerPlan({ w: 264, h: 209 }, "names")!, smallPlan({ w: 116, h: 58 })!]) {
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

it.each([
  [402, 209, "large"],
  [264, 209, "names"],
  [150, 209, "names"],
  [268, 112, "tight"],
] as const)("puts the notice of a %i×%i worker without power where it moves no pod", (w, h, detail) => {
  const plan = workerPlan({ w, h }, detail)!;
  const { notice, pods, head, countdown } = withExtras(plan, ["notice", "covered"]);
  expect([pods, countdown]).toEqual([plan.pods, undefined]);
  expect([overlap(notice!, pods), overlap(notice!, head), notice!.h >= 38]).toEqual([false, false, true]);
});

it("keeps the components of a failed worker that still runs, beside its notice and countdown", () => {
  const { notice, countdown, parts, pods, covered } = withExtras(workerPlan({ w: 402, h: 209 }, "large")!, [
    "notice",
  ]);
  const boxes = [notice!, countdown!, pods, ...parts.values()];
  expect(boxes.filter((box) => boxes.some((other) => other !== box && overlap(box, other)))).toEqual([]);
  expect(covered).toBeUndefined();
});

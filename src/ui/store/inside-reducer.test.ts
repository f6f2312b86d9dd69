import { expect, it } from "vitest";
import type { InsideState } from "../../shared/contracts/components";
import { CLOSED, modeOf, reduceInside, type InsideEvent } from "./inside-reducer";

const open: InsideEvent = { type: "open", place: { component: "etcd", round: 7 } };
const stop: InsideEvent = { type: "stop", stop: 3 };
const station: InsideEvent = { type: "station", round: 7, station: 2 };
const back: InsideEvent = { type: "back" };
const after = (...events: InsideEvent[]): InsideState => events.reduce(reduceInside, CLOSED);

it("closes one level at a time, and returns to the same stop", () => {
  expect([after(open), after(stop), after(stop, open)].map(modeOf)).toEqual([
    "component",
    "tour",
    "tour-detail",
  ]);
  expect(after(stop, open, station, open, back)).toEqual(after(stop));
  expect(after(stop, back)).toEqual(CLOSED);
  expect(after(open, station, back)).toEqual(CLOSED);
});

it("ignores a station or detail while no component is open", () => {
  expect(after(station, { type: "detail", detail: "/registry/" })).toBe(CLOSED);
});

it("restarts the tour after an action, and ends it on another branch", () => {
  expect(after(stop, { type: "user-action" })).toMatchObject({ following: true, stop: 0 });
  expect(after(stop, open, { type: "branch-change" })).toEqual(CLOSED);
});

it("releases a selected round after an action, and also its station on another branch", () => {
  const released = { ...CLOSED, place: { component: "etcd" } };
  expect(after(open, station, { type: "user-action" })).toEqual({
    ...released,
    told: { round: 7, station: 2 },
  });
  expect(after(open, station, { type: "branch-change" })).toEqual(released);
});

it("keeps the details shown until the view closes", () => {
  const toggle: InsideEvent = { type: "toggle-details" };
  expect(after(open, toggle, open, { type: "branch-change" }).showsDetails).toBe(true);
  expect(after(open, toggle, back, open).showsDetails).toBe(false);
});

import { describe, expect, it } from "vitest";
import { DEFAULT_CONFIG } from "../../../core/scene/cluster-store";
import { machines, PROJECTOR, testStageGeometry } from "../testing/stage-geometry";
import { cameraInLink, cameraOnStage } from "./camera";
import { withExtras } from "./card-extras";
import { MASTER_PARTS, NODE_PARTS } from "./card-plans";
import { bottom, centreX, centreY, overlap, right, type Rect } from "../../shared/kit/geometry";
import { placePods } from "./pod-places";
import { zonesOf } from "./worker-grid";
import { masterPlan } from "./master-plans";

const TERMINAL = { w: 960, h: 360 };
const WHOLE_PROJECTOR = { w: 1280, h: 565 };
const SCREENS = {
  projector: { area: PROJECTOR },
  "projector with the terminal": { area: TERMINAL },
  "projector with the inspector": { area: { w: 620, h: 541 } },
  "whole projector": { area: WHOLE_PROJECTOR, hasStatus: true },
  laptop: { area: { w: 1170, h: 600 }, zoom: 1.07 },
  "large screen": { area: { w: 1650, h: 890 }, zoom: 1.3, isNear: true },
  tablet: { area: { w: 820, h: 900 }, zoom: 0.85 },
  "window without room": { area: { w: -20, h: 0 } },
};

const VARIANTS = [
  {},
  { podsOnMasters: true, sized: true },
  { empty: true },
  { masterCards: "provider" },
  { masterCards: "shared", podsOnMasters: true },
] as const;

/** Lists the boxes that overlap or leave their bounds. */
function violations(boxes: Iterable<readonly [unknown, Rect]>, area: Rect): string[] {
  const all = [...boxes];
  return all.flatMap(([name, box], at) => [
    ...(box.w > 0 &&
    box.h > 0 &&
    box.x >= area.x &&
    box.y >= area.y &&
    right(box) <= right(area) + 0.5 &&
    bottom(box) <= bottom(area) + 0.5
      ? []
      : [`${String(name)} is cut`]),
    ...all
      .slice(at + 1)
      .flatMap(([other, beside]) => (overlap(box, beside) ? `${String(name)} on ${String(other)}` : [])),
  ]);
}

describe.each(Object.entries(SCREENS))("on a %s", (_, screen) => {
  it.each([1, 2, 3, 4, 5, 6, 7])(
    "with %i masters, places every component without overlap or clipping",
    (count) => {
      for (const workers of [0, 1, 3, 4, 5, 6, 12, 20, 60, 61, 500])
        for (const variant of VARIANTS) {
          const layout = testStageGeometry({
            ...screen,
            workers,
            ...variant,
            masters: machines("master", count),
          });
          const { hosts, plans, groupOf, size, waiting, services } = layout;
          const cards = new Map([...hosts].filter(([id]) => !groupOf.has(id)))
            .set("waiting", waiting)
            .set("services", services);
          expect(violations(cards, { x: 0, y: 0, ...size }), `${workers} workers`).toEqual([]);
          expect(machines("worker", workers).every((id) => hosts.has(id))).toBe(true);
          for (const plan of new Set(plans.values())) {
            const parts = new Map(plan.parts);
            if (plan.head.w > 0) parts.set("head", plan.head);
            if (plan.corner) parts.set("corner", plan.corner);
            if (plan.pods.y > 0) parts.set("pods", plan.pods);
            expect(violations(parts, { x: 0, y: 0, ...plan }), `${workers} workers`).toEqual([]);
            const { rules } = plan;
            expect([...parts].filter(([, part]) => rules && overlap(rules, part))).toEqual([]);
          }
          expect([...plans.get(layout.masters[0]!)!.parts.keys()].slice(0, 5)).toEqual(MASTER_PARTS);
        }
    },
  );
});

it.each([
  [PROJECTOR, 3, 3, "names", "names"],
  [PROJECTOR, 1, 1, "names", "names"],
  [PROJECTOR, 3, 5, "names", "small"],
  [PROJECTOR, 7, 4, "small", "small"],
  [TERMINAL, 3, 4, "small", "small"],
  [TERMINAL, 5, 3, "signs", "small"],
])("keeps the text size in %o with %i masters and %i workers", (area, count, workers, master, worker) => {
  const { zoom, plans } = testStageGeometry({ area, workers, masters: machines("master", count) });
  expect([zoom, plans.get("master-1")?.form, plans.get("worker-1")?.form]).toEqual([1, master, worker]);
  expect([...plans.get("worker-1")!.parts.keys()]).toEqual(NODE_PARTS);
});

it.each([
  ["the projector", { area: WHOLE_PROJECTOR }],
  ["a window of 1366×768", { area: { w: 1366, h: 580 } }],
  ["a window of 1366×650", { area: { w: 1366, h: 462 }, zoom: 462 / 540 }],
])("has large text on %s, and four pods on a worker keep their status", (_, screen) => {
  const { zoom, detail, pods } = testStageGeometry(screen, { slots: 4, letters: 19 });
  expect([zoom, detail]).toEqual(["zoom" in screen ? screen.zoom : 1, "large"]);
  expect([...pods.get("worker-1")!.values()].map(({ level }) => level)).toEqual(Array(4).fill("tile"));
});

it.each([12, 30])("folds the masters above %i workers on a projector, without smaller text", (workers) => {
  const { zoom, plans, pods } = testStageGeometry({ area: WHOLE_PROJECTOR, workers }, { slots: 2 });
  expect([zoom, plans.get("master-1")!.h]).toEqual([1, 54]);
  const failed = withExtras(plans.get("worker-1")!, ["notice", "covered"]);
  const needs = { slots: 2, letters: 9, volumes: false, opened: [], named: [] };
  const sides = [...pods.get("worker-1")!.values(), ...placePods(failed, needs).values()].map(({ h }) => h);
  expect(sides).toHaveLength(4);
  expect(Math.min(...sides)).toBeGreaterThanOrEqual(24);
  // Two lines: the outage, and the countdown or Kubernetes' belief.
  expect(failed.notice!.h).toBeGreaterThanOrEqual(34);
});

it.each([
  [false, 8, "card"],
  [false, 9, "small"],
  [true, 20, "card"],
  [true, 21, "small"],
  [true, 60, "small"],
  [true, 61, "rack"],
])("chooses the form of workers by their number: large screen %s, %i workers", (isNear, workers, mode) => {
  expect(testStageGeometry({ area: { w: 2400, h: 1300 }, isNear, workers }).workerMode).toBe(mode);
});

it("leaves room for a label of one line on each wire between the rows of a projector", () => {
  const { busY, rows, hosts, services } = testStageGeometry({ area: WHOLE_PROJECTOR });
  const balancer = hosts.get("load-balancer")!;
  const lanes = [
    [0, busY.etcd, rows.masters.y],
    [bottom(rows.masters), busY.masters, balancer.y],
    [bottom(balancer), busY.workers, rows.workers.y],
    [bottom(rows.workers), busY.services, services.y],
  ] as const;
  for (const [top, y, end] of lanes) expect(Math.min(y - top, end - y)).toBeGreaterThanOrEqual(12);
});

it("gives each named zone its own columns, including for workers added later", () => {
  const workers = ["b", "a", "b", "a", "elsewhere"].map((zone, at) => ({ id: `m${at}`, zone }));
  const named = workers.slice(0, 3).map(({ id, zone }) => ({ name: id, zone, role: "worker" as const }));
  expect(zonesOf(DEFAULT_CONFIG, workers).map(({ name }) => name)).toEqual([""]);
  const { zones, hosts } = testStageGeometry({
    zones: zonesOf({ ...DEFAULT_CONFIG, machines: named }, workers),
  });
  const around = (id: string) =>
    [...zones].flatMap(([name, frame]) => (overlap(frame, hosts.get(id)!) ? name : []));
  expect(workers.map(({ id }) => around(id))).toEqual([["b"], ["a"], ["b"], ["a"], []]);
});

it.each(Object.entries(SCREENS))("maps a link's camera to the same machine on a %s", (_, screen) => {
  const layout = testStageGeometry(screen);
  const card = layout.hosts.get("worker-2")!;
  const middleOfWorker2 = { x: 601, y: 440, zoom: 2 };
  const camera = cameraOnStage(layout, middleOfWorker2);
  expect(camera).toEqual({ x: centreX(card), y: centreY(card), zoom: 604 / card.w });
  expect(cameraInLink(layout, camera)).toEqual({ ...middleOfWorker2, zoom: expect.closeTo(2) });
});

it.each([230, 300, 420])(
  "keeps the component arrangement of a master of width %i at every level of detail",
  (w) => {
    const [tight, ...others] = (["tight", "dense", "names"] as const).map((detail) =>
      [...masterPlan(w, detail, true).parts]
        .sort(([, a], [, b]) => a.y - b.y)
        .map(([name, { x }]) => [name, x]),
    );
    expect(others).toEqual([tight, tight]);
  },
);

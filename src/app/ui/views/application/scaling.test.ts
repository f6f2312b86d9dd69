import { createElement } from "react";
import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import type { MetricHistory, ScalingHistory } from "../../../../scene/application/types";
import { Scaling } from "./scaling";
import { RequestsContext } from "./use-application";

const MINUTE = 60e6;
const sample = (minute: number, value: number) => ({ at: minute * MINUTE, value });
const percent = (minute: number, value: number) => ({ ...sample(minute, value), text: `${value}%` });

const CPU: MetricHistory = {
  name: "cpu",
  target: percent(0, 50),
  periods: [{ samples: [percent(0, 10), percent(2.25, 200), percent(6.25, 40)], to: 10 * MINUTE }],
  current: percent(10, 40),
};

const HISTORY: ScalingHistory = {
  workload: "Deployment/default/web",
  workloads: ["Deployment/default/web"],
  from: 0,
  to: 10 * MINUTE,
  min: 3,
  max: 10,
  load: [sample(0, 10), sample(2, 199.6)],
  metrics: [CPU],
  decision: { cause: "scaled", replicas: 6, desired: 8 },
  desired: [sample(0, 3), sample(3, 6), sample(9.5, 8)],
  ready: [sample(0, 3), sample(4, 6), sample(9.8, 7)],
};

const markupOf = (scaling: ScalingHistory | undefined): string =>
  renderToStaticMarkup(
    createElement(
      RequestsContext,
      { value: { responses: [], samples: [], ...(scaling && { scaling }) } },
      createElement(Scaling),
    ),
  );

const textsOf = (markup: string): string[] => markup.split(/<[^>]*>/).filter(Boolean);

function chartOf(kind: string, changes: Partial<ScalingHistory> = {}): string {
  const chart = new RegExp(`<section[^>]*data-chart="${kind}".*?</section>`);
  return chart.exec(markupOf({ ...HISTORY, ...changes }))?.[0] ?? "";
}

/** A label's distances from the chart's left and lower edges, in whole percent. */
function placeOf(markup: string, label: string): number[] {
  const place = new RegExp(`left:([0-9.]+)%;bottom:([0-9.]+)%"[^>]*>${label}<`).exec(markup) ?? [];
  return place.slice(1).map((share) => Math.round(Number(share)));
}

it("explains the last decision, and charts the load, the usage and the replicas over time", () => {
  expect(textsOf(markupOf(HISTORY))).toEqual([
    "The autoscaler changed the replicas from 6 to 8.",
    ...["Traffic", "200 /s"],
    ...["CPU usage", "40%", "of pod requests", "target 50%", "200%"],
    ...["Replicas of web", "6 → 8", "7 ready", "3", "6", "8"],
    ...["5 min"],
  ]);
});

it("draws a usage where it was measured, and keeps the target's label away from the peak", () => {
  const chart = chartOf("metric");
  expect(placeOf(chart, "200%")).toEqual([19, 74]);
  expect(placeOf(chart, "target 50%")).toEqual([100, 19]);
});

it("draws the ready replicas as an area, and the desired ones as a line", () => {
  const [area, line] = [...chartOf("replicas").matchAll(/ d="([^"]+)"/g)].map(([, path]) => path);
  expect(area).toMatch(/^M0.0,722.2L373.8,722.2L373.8,444.4.*L934.6,351.9V1000H0.0Z$/);
  expect(line).toMatch(/^M0.0,722.2L280.4,722.2L280.4,444.4.*L934.6,259.3$/);
});

it("names the maximum only once the replicas have reached it", () => {
  expect(textsOf(chartOf("replicas", { max: 9 }))).not.toContain("maxReplicas 9");
  expect(textsOf(chartOf("replicas", { max: 8 }))).toContain("maxReplicas 8");
});

it("leaves out a load that there is not, and names a metric without measurements", () => {
  expect(chartOf("load", { load: [] })).toBe("");
  const queue = { name: "queue", target: { ...sample(0, 30), text: "30" }, periods: [], current: undefined };
  expect(textsOf(chartOf("metric", { metrics: [queue] }))).toEqual(["queue", "unknown", "target 30"]);
});

it("says so if there is no autoscaler", () => {
  expect(textsOf(markupOf(undefined))).toEqual(["This namespace has no HorizontalPodAutoscaler."]);
});

import { expect, it } from "vitest";
import { placeMarks } from "./marks";
import type { Scale } from "./scale";

it.each([0.5, 1, 3])(
  "places labels at their marks without overlap, at %f percent per character",
  (letter) => {
    const scale: Scale = {
      x: (at) => at,
      y: (replicas) => replicas,
      top: 1,
      widthOf: ({ length }) => letter * length,
    };
    const marks = Array.from({ length: 300 }, (_, i) => ({
      at: (5 + i * 37.3) % 100,
      words: "x".repeat(5 + (i % 40)),
    }));
    const placed = placeMarks(marks, scale, -5);
    expect(placed.find(({ mark }) => mark === marks[0])?.label).toBeDefined();
    const edges = [
      -5,
      ...placed.flatMap(({ x, label }) => (label ? [label.left, x, label.left + label.width] : [])),
      100,
    ];
    expect(edges).toEqual(edges.toSorted((a, b) => a - b));
  },
);

it("merges the labels of simultaneous faults, except those that affected no replica", () => {
  const scale: Scale = { x: Number, y: Number, top: 1, widthOf: ({ length }) => length };
  const marks = ["worker-1", "worker-2", "master-3"].map((words, index) => ({
    at: 5,
    words,
    isUnrelated: index === 2,
  }));
  expect(placeMarks(marks, scale, 0).map(({ label }) => label?.words)).toEqual(["worker-1, worker-2"]);
});

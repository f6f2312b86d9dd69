import { describe, expect, it } from "vitest";
import type { LinkView } from "../../../../worker/protocol/protocol";
import { cutMarks } from "./cut-marks";
import { testStageGeometry } from "../testing/stage-geometry";

const layout = testStageGeometry();

const MACHINES = ["load-balancer", "master-1", "master-2", "master-3", "worker-1", "worker-2", "worker-3"];

const cut = (a: string, b: string, more: Partial<LinkView> = {}): LinkView => ({
  id: `${a}|${b}`,
  a,
  b,
  cutAB: true,
  cutBA: true,
  lossPpm: 0,
  delay: 0,
  ...more,
});

describe("cut marks", () => {
  it.each([
    ["worker-1", "master-2"],
    ["master-1", "master-2"],
    ["master-1", "master-3"],
    ["load-balancer", "master-2"],
    ["worker-1", "worker-3"],
    ["workstation", "load-balancer"],
  ])("marks a cut between %s and %s once", (a, b) => {
    expect(cutMarks(layout, [cut(a, b)], MACHINES)).toHaveLength(1);
  });

  it("gives a fully isolated host one mark that heals all its links", () => {
    const links = MACHINES.filter((id) => id !== "worker-2").map((id) => cut(id, "worker-2"));
    const marks = cutMarks(layout, [...links, cut("worker-1", "worker-3")], MACHINES);
    expect(marks.map(({ a, b }) => [a, b])).toEqual([
      ["worker-2", "*"],
      ["worker-1", "worker-3"],
    ]);
  });

  it("a host whose links are all slow has one mark", () => {
    const slow = { cutAB: false, cutBA: false, delay: 500 };
    const links = MACHINES.filter((id) => id !== "worker-2").map((id) => cut(id, "worker-2", slow));
    expect(cutMarks(layout, links, MACHINES)).toMatchObject([{ a: "worker-2", b: "*", bad: slow }]);
  });

  it("marks on the same wire do not overlap", () => {
    const marks = cutMarks(layout, [cut("worker-1", "master-1"), cut("worker-1", "master-2")], MACHINES);
    expect(new Set(marks.map(({ x, y }) => `${x} ${y}`)).size).toBe(2);
    expect(marks.map(({ label }) => label)).toEqual(["master-1", "master-2"]);
  });

  it("labels a one-way cut with its direction", () => {
    const [mark] = cutMarks(layout, [cut("worker-1", "master-1", { cutBA: false })], MACHINES);
    expect(mark?.label).toBe("→ master-1");
    const [back] = cutMarks(layout, [cut("master-1", "worker-1", { cutBA: false })], MACHINES);
    expect(back?.label).toBe("← master-1");
  });

  it("does not mark a sole machine as isolated", () => {
    expect(cutMarks(layout, [], ["load-balancer"])).toEqual([]);
  });

  it("marks a slow link as degraded, not cut", () => {
    const slow = cut("worker-1", "master-1", { cutAB: false, cutBA: false, delay: 1000 });
    expect(cutMarks(layout, [slow], MACHINES)).toMatchObject([{ a: "worker-1", b: "master-1", bad: slow }]);
  });
});

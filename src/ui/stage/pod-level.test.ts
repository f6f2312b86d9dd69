import { describe, expect, it } from "vitest";
import type { HostView, PodView, WorkloadView } from "../../scene/types";
import { isMoving, slotsNeeded } from "./crowd";
import { fillOf, isAbnormal, isGhost } from "./pod-level";

const pod = (look: PodView["look"], actual: PodView["actual"], recorded = true): PodView =>
  ({ look, actual, recorded }) as PodView;

describe("what soon comes", () => {
  const host = (word: "Ready" | "NotReady"): HostView =>
    ({ node: { word, schedulable: true } }) as unknown as HostView;
  const workload = (more: Partial<WorkloadView>): WorkloadView =>
    ({
      kind: "Deployment",
      want: 3,
      believedReady: 3,
      pods: ["a", "b", "c"],
      rolling: false,
      ...more,
    }) as WorkloadView;

  it("counts as if it were there: what is wanted, spread over the nodes that take it", () => {
    const hosts = [host("Ready"), host("Ready"), host("NotReady")];
    expect(slotsNeeded([workload({ want: 30 })], hosts, 1)).toBe(16);
    expect(slotsNeeded([workload({ rolling: true, want: 20, maxTotal: 25 })], hosts, 7)).toBe(14);
    expect(slotsNeeded([workload({}), workload({ want: 30, system: true })], hosts, 9)).toBe(9);
  });

  it("keeps the level until all is as declared", () => {
    expect(isMoving([workload({})])).toBe(false);
    expect(isMoving([workload({}), workload({ want: 4 })])).toBe(true);
    expect(isMoving([workload({ pods: ["a", "b", "c", "d"] })])).toBe(true);
    expect(isMoving([workload({ rolling: true })])).toBe(true);
    expect(isMoving([workload({ kind: "Job", want: 0, believedReady: 0 })])).toBe(false);
  });
});

describe("outline and fill", () => {
  it.each([
    ["ready", "ready", "full"],
    ["ready", "none", "none"],
    ["not-ready", "running", "half"],
    ["creating", "starting", "low"],
    ["terminating", "ready", "full"],
    ["pending", "none", "none"],
    ["succeeded", "exited", "full"],
  ] as const)("recorded %s, really %s: %s", (look, actual, fill) => {
    expect(fillOf(pod(look, actual), true)).toBe(fill);
  });

  it("without the truth shows what the cluster believes", () => {
    expect(fillOf(pod("ready", "none"), false)).toBe("full");
    expect(isGhost(pod("ready", "none"), false)).toBe(false);
    expect(isGhost(pod("ready", "none"), true)).toBe(true);
  });

  it("never groups away what is wrong", () => {
    expect(isAbnormal(pod("ready", "ready"), true)).toBe(false);
    expect(isAbnormal(pod("ready", "none"), true)).toBe(true);
    expect(isAbnormal(pod("ready", "ready", false), true)).toBe(true);
    expect(isAbnormal(pod("crash", "exited"), false)).toBe(true);
  });
});

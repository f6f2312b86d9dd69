import { describe, expect, it } from "vitest";
import type { HostView } from "../../../../../scene/model/hosts";
import type { PodView } from "../../../../../scene/model/pods";
import type { WorkloadView } from "../../../../../scene/model/workloads";
import { hasPodChurn, slotsNeeded } from "./pod-forecast";
import { fillOf, isAbnormal, isGhost } from "../../shared/kit/pod-state";

const pod = (look: PodView["look"], actual: PodView["actual"], recorded = true): PodView =>
  ({ look, actual, recorded }) as PodView;

describe("pod forecast", () => {
  const host = (word: "Ready" | "NotReady"): HostView =>
    ({ node: { word, schedulable: true } }) as unknown as HostView;
  const workload = (more: Partial<WorkloadView>): WorkloadView =>
    ({
      kind: "Deployment",
      want: 3,
      believedReady: 3,
      pods: ["a", "b", "c"],
      progress: { state: "current" },
      rolling: false,
      ...more,
    }) as WorkloadView;

  it("reserves slots for desired replicas, spread over the schedulable nodes", () => {
    const hosts = [host("Ready"), host("Ready"), host("NotReady")];
    expect(slotsNeeded([workload({ want: 30 })], hosts, 1)).toBe(16);
    expect(slotsNeeded([workload({ rolling: true, want: 20, maxTotal: 25 })], hosts, 7)).toBe(14);
    expect(slotsNeeded([workload({}), workload({ want: 30, system: true })], hosts, 9)).toBe(9);
  });

  it("reports churn until every workload matches its spec", () => {
    expect(hasPodChurn([workload({})])).toBe(false);
    expect(
      hasPodChurn([
        workload({}),
        workload({ want: 4, progress: { state: "progressing", operation: "scale" } }),
      ]),
    ).toBe(true);
    expect(hasPodChurn([workload({ pods: ["a", "b", "c", "d"] })])).toBe(true);
    expect(
      hasPodChurn([workload({ rolling: true, progress: { state: "progressing", operation: "update" } })]),
    ).toBe(true);
    expect(hasPodChurn([workload({ kind: "Job", want: 0, believedReady: 0 })])).toBe(false);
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
  ] as const)("a pod reported as %s whose actual state is %s has the fill %s", (look, actual, fill) => {
    expect(fillOf(pod(look, actual), true)).toBe(fill);
  });

  it("shows the believed state while the actual state is hidden", () => {
    expect(fillOf(pod("ready", "none"), false)).toBe("full");
    expect(isGhost(pod("ready", "none"), false)).toBe(false);
    expect(isGhost(pod("ready", "none"), true)).toBe(true);
  });

  it("flags ghost, unrecorded and crashed pods as abnormal", () => {
    expect(isAbnormal(pod("ready", "ready"), true)).toBe(false);
    expect(isAbnormal(pod("ready", "none"), true)).toBe(true);
    expect(isAbnormal(pod("ready", "ready", false), true)).toBe(true);
    expect(isAbnormal(pod("crash", "exited"), false)).toBe(true);
  });
});

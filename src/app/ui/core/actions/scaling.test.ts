import { beforeEach, describe, expect, it, vi } from "vitest";
import type { HttpRequestSpec, WorkloadView } from "../../../worker/protocol/protocol";
import { useCluster } from "../scene/cluster-store";
import { flushDeferredActions, flushHeldAction, useStartupProgress } from "../session/startup-progress";
import { useUi } from "../settings/ui-store";
import { addWorker, usePendingWorkers } from "./adding-workers";
import { cancelBurst } from "./burst";
import { MAX_STAGE_REPLICAS, scaleBy, scaleTo, usePendingReplicas, targetReplicasOf } from "./scaling";

const requested: number[] = [];
const commands: unknown[] = [];
const responders: ((status: number) => void)[] = [];
vi.mock("../session/session-transport", () => ({
  run: async (command: unknown) => void commands.push(command),
  requestApi: ({ body }: HttpRequestSpec) => {
    requested.push((body as { spec: { replicas: number } }).spec.replicas);
    return new Promise((resolve) => {
      responders.push((status) => resolve({ status, headers: {}, body: {}, error: "" }));
    });
  },
}));

const web = (want: number): WorkloadView =>
  ({
    id: "Deployment/default/web",
    kind: "Deployment",
    namespace: "default",
    name: "web",
    want,
  }) as WorkloadView;

async function respond(status = 200): Promise<void> {
  responders.shift()?.(status);
  await new Promise((resolve) => setTimeout(resolve));
}

beforeEach(async () => {
  while (responders.length > 0) await respond();
  requested.length = 0;
  useUi.setState({ toasts: [] });
});

describe("scaling from the stage", () => {
  it.each([
    [120, -1, 119],
    [120, 1, 121],
    [3, 1, 4],
    [MAX_STAGE_REPLICAS + 500, -1, MAX_STAGE_REPLICAS + 499],
  ])("scaling %i replicas by %i requests %i", (want, by, replicas) => {
    scaleBy(web(want), by);
    flushDeferredActions();
    expect(requested).toEqual([replicas]);
  });

  it.each([
    [0, -1],
    [MAX_STAGE_REPLICAS, 1],
    [MAX_STAGE_REPLICAS + 500, 1],
  ])("scaling %i replicas by %i sends no request", (want, by) => {
    scaleBy(web(want), by);
    flushDeferredActions();
    expect(requested).toEqual([]);
  });

  it.each([0, 99, 120, MAX_STAGE_REPLICAS])("accepts a typed value of %i", (typed) => {
    scaleTo(web(3), typed);
    expect(requested).toEqual([typed]);
  });

  it("shows one toast and sends nothing above the limit", () => {
    scaleTo(web(3), MAX_STAGE_REPLICAS + 1);
    scaleTo(web(3), MAX_STAGE_REPLICAS + 1);
    expect(requested).toEqual([]);
    expect(useUi.getState().toasts).toMatchObject([
      { tone: "info", title: "1001 replicas exceed the limit" },
    ]);
  });

  it("shows each click at once, and sends clicks less than 600 ms apart as one request", () => {
    vi.useFakeTimers();
    for (let click = 1; click <= 9; click++) {
      scaleBy(web(3), 1);
      expect(targetReplicasOf(web(3))).toBe(3 + click);
      vi.advanceTimersByTime(599);
    }
    expect(requested).toEqual([]);
    vi.advanceTimersByTime(1);
    vi.useRealTimers();
    expect(requested).toEqual([12]);
  });

  it("sends one request at a time", async () => {
    for (let click = 0; click < 3; click++) {
      scaleBy(web(3), 1);
      flushDeferredActions();
    }
    expect(requested).toEqual([4]);
    await respond();
    expect(requested).toEqual([4, 6]);
    await respond();
    expect(usePendingReplicas.getState()).toEqual({});
  });

  it("keeps counting clicks while an earlier request is answered", async () => {
    scaleTo(web(3), 5);
    scaleBy(web(3), 1);
    await respond();
    scaleBy(web(5), 1);
    flushDeferredActions();
    expect(requested).toEqual([5, 7]);
  });

  it("sends nothing for clicks that cancel out, or that Undo takes back", () => {
    for (const by of [1, -1]) scaleBy(web(3), by);
    flushDeferredActions();
    scaleBy(web(3), 1);
    expect([cancelBurst(), cancelBurst()]).toEqual([true, false]);
    flushDeferredActions();
    expect([requested, usePendingReplicas.getState()]).toEqual([[], {}]);
  });

  it("sends a typed value instead of the clicks before it", () => {
    scaleBy(web(3), 1);
    scaleTo(web(3), 9);
    flushDeferredActions();
    expect(requested).toEqual([9]);
  });

  it("sends clicks during startup as one request", async () => {
    useCluster.setState({ precomputed: true });
    for (let click = 0; click < 3; click++) scaleBy(web(3), 1);
    flushHeldAction();
    expect(useStartupProgress.getState().queued).toHaveLength(1);
    useCluster.setState({ precomputed: false });
    flushDeferredActions();
    await respond();
    expect([requested, useStartupProgress.getState().queued]).toEqual([[6], []]);
  });

  it("drops the pending target when the API rejects it", async () => {
    scaleTo(web(3), 4);
    scaleTo(web(3), 5);
    await respond(403);
    expect(requested).toEqual([4]);
    expect(targetReplicasOf(web(3))).toBe(3);
  });
});

it("adds workers by one command for each burst, which another control's click ends and Undo takes back", () => {
  for (let click = 0; click < 11; click++) addWorker();
  expect([usePendingWorkers.getState(), commands]).toEqual([11, []]);
  scaleBy(web(3), 1);
  addWorker();
  flushDeferredActions();
  addWorker();
  cancelBurst();
  flushDeferredActions();
  expect(commands).toStrictEqual([{ type: "add-worker", count: 11 }, { type: "add-worker" }]);
  expect([requested, usePendingWorkers.getState()]).toEqual([[4], 0]);
});

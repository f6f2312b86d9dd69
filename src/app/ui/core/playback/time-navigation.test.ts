import { beforeEach, describe, expect, it, vi } from "vitest";
import type { Frame, Snapshot } from "../../../worker/client/client";
import type { ClockView, MarkView, PageRequest, PodView, Scene } from "../../../worker/protocol/protocol";
import { useCluster } from "../scene/cluster-store";
import { forgetRecordings, onFrame, onSnapshot } from "../scene/displayed-scene";
import { resetSession } from "../session/session-reset";
import {
  returnToPresent,
  enterScenarioBranch,
  goBack,
  lookAtNextCaption,
  lookAt,
  lookAtTime,
  branchAtViewedInstant,
} from "./time-navigation";
import { SeekCancelledError } from "../../../worker/client/client";

const sent: PageRequest[] = [];
const toCancel = new Set<PageRequest["t"]>();
vi.mock("../session/worker-connection", () => ({
  sendToWorker: (request: PageRequest) => {
    sent.push(request);
    return toCancel.delete(request.t) ? Promise.reject(new SeekCancelledError()) : Promise.resolve();
  },
}));
vi.stubGlobal("requestAnimationFrame", () => 0);

const PAUSED = { t: "override", override: { playing: false } };
const RELEASED = { t: "override", override: {} };

const pod = (word: string): PodView => ({ uid: "a", word, node: "w", slot: 2 }) as unknown as PodView;

const MARKS: readonly MarkView[] = [
  { at: 20, deed: { key: "input", values: {} }, done: 0 },
  { at: 40, deed: { key: "input", values: {} }, done: 1 },
];
const clock = (time: number, playing = true): ClockView => ({
  time,
  playing,
  pace: { mode: "speed", speed: 1 },
  speed: 1,
  canUndo: true,
  done: MARKS.filter(({ at }) => at < time).length,
  marks: MARKS.filter(({ at }) => at < time),
});

const scene = (time: number, word: string): Scene =>
  ({
    time,
    openedAt: 0,
    hosts: {},
    pods: { a: pod(word) },
    workloads: {},
    services: {},
    policies: {},
    links: {},
    captions: [],
  }) as unknown as Scene;

const shownPod = (): string | undefined =>
  (useCluster.getState().folded?.scene.pods["a"] as { word?: string } | undefined)?.word;

/** A run of 60 µs, with a frame every 10 µs. */
beforeEach(() => {
  forgetRecordings();
  onSnapshot({ scene: scene(0, "0"), clock: clock(0), branch: 1, config: {} } as unknown as Snapshot);
  for (let time = 10; time <= 60; time += 10) {
    const delta = { time, upsert: { pods: [pod(String(time))] }, remove: {} };
    onFrame({ delta, clock: clock(time), messages: [] } as unknown as Frame);
  }
  useCluster.setState({ branches: { current: 1, branches: [], done: 0, last: null } });
  sent.length = 0;
});

describe("viewing the past", () => {
  it("pauses the cluster, and resumes it on return to the present", () => {
    lookAtTime(25);
    expect(shownPod()).toBe("20");
    lookAtTime(11);
    expect(shownPod()).toBe("10");
    expect(sent).toEqual([PAUSED]);
    returnToPresent();
    expect(shownPod()).toBe("60");
    expect(sent).toEqual([PAUSED, RELEASED]);
  });

  it("leaves a paused cluster paused", () => {
    onFrame({
      delta: { time: 60, upsert: {}, remove: {} },
      clock: clock(60, false),
      messages: [],
    } as unknown as Frame);
    lookAtTime(25);
    returnToPresent();
    expect(sent).toEqual([PAUSED, RELEASED]);
    expect(useCluster.getState().clock.playing).toBe(false);
  });

  it("ends when seeking to the present or later", () => {
    lookAtTime(25);
    lookAtTime(60);
    expect(useCluster.getState().looking).toBeNull();
    lookAtTime(1e9);
    expect(useCluster.getState().looking).toBeNull();
    lookAtTime(25);
    lookAtNextCaption();
    expect(useCluster.getState().looking).toBeNull();
  });

  it("distinguishes the instants before and after an action at the same time", () => {
    lookAt({ time: 40, done: 1 });
    expect(useCluster.getState().looking).toMatchObject({ time: 40, done: 1 });
  });

  it("rewinds the cluster when the user acts at a past instant", () => {
    lookAtTime(30);
    void branchAtViewedInstant();
    expect(sent).toEqual([
      PAUSED,
      { t: "go", branch: 1, at: { time: 30, done: 1 }, places: { a: ["w", 2] } },
      RELEASED,
    ]);
    expect(shownPod()).toBe("30");
    void branchAtViewedInstant();
    expect(sent).toHaveLength(3);
  });
});

describe("a cancelled seek", () => {
  it("returns to the viewed instant", async () => {
    lookAtTime(30);
    toCancel.add("go");
    await expect(branchAtViewedInstant()).rejects.toBeInstanceOf(SeekCancelledError);
    expect(useCluster.getState().looking).toMatchObject({ time: 30 });
  });

  it("falls back to the snapshot of the previous seek", async () => {
    const { epoch, config } = useCluster.getState();
    toCancel.add("restart");
    const seeks = [goBack("undo"), goBack("restart")];
    onSnapshot({ t: "snapshot", seq: 9, scene: scene(40, "40"), clock: clock(40), branch: 2, config });
    await Promise.allSettled(seeks);
    expect([shownPod(), useCluster.getState().epoch]).toEqual(["40", epoch + 1]);
  });
});

describe("restart", () => {
  it("stays paused even if stale frames arrive", () => {
    void goBack("restart");
    expect(useCluster.getState().clock.playing).toBe(false);
    const delta = { time: 70, upsert: { pods: [pod("70")] }, remove: {} };
    onFrame({ delta, clock: clock(70), messages: [] } as unknown as Frame);
    expect(useCluster.getState().clock.playing).toBe(false);
    expect(shownPod()).toBe("0");
  });
});

describe("undo", () => {
  it("immediately shows the state before each undone action", () => {
    void goBack("undo");
    expect(shownPod()).toBe("40");
    void goBack("undo");
    expect(shownPod()).toBe("20");
    void goBack("restart");
    expect(shownPod()).toBe("0");
    expect(sent.map(({ t }) => t)).toEqual(["undo", "undo", "restart"]);
  });

  it("leaves an entered scenario in one step, unless the user has acted in it", async () => {
    const from = { done: 1, time: 30 };
    await enterScenarioBranch(from, 60, []);
    await goBack("undo");
    await goBack("undo");
    await enterScenarioBranch(from, 60, []);
    useCluster.setState({ clock: { ...clock(60), done: 3 } });
    await goBack("undo");
    expect(sent.map(({ t }) => t)).toEqual(["go", "go", "undo", "go", "undo"]);
    // The scenario's parent branch may be gone, so the request uses the current one.
    expect(sent[0]).toMatchObject({ branch: 1, at: { done: 0, time: 60, more: [] } });
    expect(sent[1]).toMatchObject({ at: from });
  });

  it("leaves a scenario that is still being entered", async () => {
    void enterScenarioBranch({ done: 1, time: 30 }, 60, []);
    await goBack("undo");
    expect(sent.map(({ t }) => t)).toEqual(["go", "go"]);
  });

  it("ignores a scenario entered in another session", async () => {
    await enterScenarioBranch({ done: 1, time: 30 }, 60, []);
    resetSession("opened");
    await goBack("undo");
    expect(sent.map(({ t }) => t)).toEqual(["go", "undo"]);
  });

  it("ignores snapshots from intermediate seeks", () => {
    void goBack("undo");
    void goBack("restart");
    onSnapshot({
      scene: scene(40, "passed"),
      clock: clock(40),
      branch: 1,
      config: {},
    } as unknown as Snapshot);
    expect(shownPod()).toBe("0");
    expect(useCluster.getState().clock.playing).toBe(false);
  });
});

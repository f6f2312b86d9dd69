import { fc } from "../../../testing/harness/property";
import { expect, it, vi } from "vitest";
import { itSampled } from "../../../testing/harness/soak";
import type { Pace } from "../../worker/protocol/protocol";
import { claimClock } from "../core/playback/clock";
import { choosePace, pause, play } from "../core/playback/controls";
import { awaitedBeat } from "../core/playback/story";
import { goBack, returnToPresent } from "../core/playback/time-navigation";
import { step } from "../core/playback/tracks";
import { DEFAULT_CONFIG, useCluster } from "../core/scene/cluster-store";
import { startSession } from "../core/session/stage";
import { run } from "../core/session/session-transport";
import { passWallTime } from "./same-thread";

vi.stubGlobal("requestAnimationFrame", () => 0);
vi.stubGlobal("matchMedia", () => ({ matches: true }));
vi.mock("../core/session/bridge", () => ({ joinBridge: () => Promise.resolve() }));
vi.mock("../core/session/worker-connection", () => import("./same-thread"));

const clock = () => useCluster.getState().clock;
const start = () => startSession({ ...DEFAULT_CONFIG, masters: 1, workers: 1, traffic: 0 });

const paces = fc.constantFrom<Pace>(
  { mode: "director" },
  { mode: "speed", speed: 1 },
  { mode: "speed", speed: 3 },
);
const events = fc.record({
  type: fc.constantFrom(
    "claim",
    "release",
    "play",
    "pause",
    "pace",
    "next",
    "previous",
    "act",
    "undo",
    "wait",
  ),
  request: fc.record({ playing: fc.boolean(), pace: paces, held: fc.boolean() }, { requiredKeys: [] }),
  pace: paces,
  which: fc.nat(),
});

itSampled([6], [20])(
  "ends in the user's chosen state, in %i runs of claims, steps and undos",
  async (numRuns) => {
    const property = fc.property(fc.array(events, { minLength: 15, maxLength: 30 }), async (sequence) => {
      await start();
      const chosen = { playing: true, pace: clock().pace };
      const releases: (() => void)[] = [];
      for (const { type, request, pace, which } of sequence) {
        if (type === "play" || type === "pause") chosen.playing = type === "play";
        if (type === "pace") chosen.pace = pace;
        await {
          claim: () => releases.push(claimClock(request)),
          release: () => releases[which % releases.length]?.(),
          play,
          pause: () => pause({ keepsBeat: true }),
          pace: () => choosePace(pace),
          next: () => step(1),
          previous: () => step(-1),
          act: () => run({ type: "add-worker" }),
          undo: () => clock().canUndo && goBack("undo"),
          wait: () => passWallTime(160),
        }[type]();
      }
      for (const release of releases) release();
      returnToPresent();
      do await passWallTime(160);
      while (awaitedBeat.getState().cancel && clock().playing);
      expect(clock()).toMatchObject(chosen);
      expect(clock().chosenPlaying).toBeUndefined();
    });
    await fc.assert(property, { numRuns, endOnFailure: true });
  },
);

it("pauses until the last claim is released", async () => {
  await start();
  const releases = [claimClock({ playing: false }), claimClock({ playing: false })];
  await passWallTime(160);
  for (const release of releases) {
    expect(clock().playing).toBe(false);
    release();
    await passWallTime(160);
  }
  expect(clock().playing).toBe(true);
});

it("keeps a claim in a new worker, until the user chooses otherwise", async () => {
  const release = claimClock({ pace: { mode: "speed", speed: 3 } });
  await start();
  expect(clock().pace).toEqual({ mode: "speed", speed: 3 });
  await choosePace({ mode: "director" });
  expect(clock().pace).toEqual({ mode: "director" });
  release();
});

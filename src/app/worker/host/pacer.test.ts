import { describe, expect, it } from "vitest";
import type { Cluster } from "../../../cluster/cluster";
import { Kernel } from "../../../machine/kernel/kernel";
import { Pacer, type PlaybackObserver } from "./pacer";

/** A fake cluster: just a kernel that ticks every millisecond. */
function ticking(): { cluster: Cluster; ticks: () => number } {
  const kernel = new Kernel({ seed: 1 });
  let ticks = 0;
  const tick = (): void => {
    ticks++;
    kernel.schedule(1000, tick, undefined);
  };
  kernel.schedule(1000, tick, undefined);
  return { cluster: { kernel } as Cluster, ticks: () => ticks };
}

/** An observer without beats. */
const SILENT: PlaybackObserver = {
  captureIfDue: () => undefined,
  changes: 0,
  beat: null,
  windowEnd: undefined,
  hasBeats: false,
  showNextBeat: () => false,
  outlook: () => ({ until: undefined, unsettled: false }),
};

describe("Pacer", () => {
  it.each([
    [1, 100, 100],
    [10, 50, 500],
    [0.01, 100, 1],
  ])("at speed %d, %d ms of wall time are %d ms of virtual time", (speed, wall, virtual) => {
    const { cluster, ticks } = ticking();
    const pacer = new Pacer(() => 0);
    pacer.chosen.pace = { mode: "speed", speed };
    pacer.chosen.playing = true;
    pacer.advance(cluster, wall, 10, SILENT);
    expect(cluster.kernel.now).toBe(virtual * 1000);
    expect(ticks()).toBe(virtual);
  });

  it("advances at the slowest pace by accumulating fractions", () => {
    const { cluster } = ticking();
    const pacer = new Pacer(() => 0);
    pacer.chosen.pace = { mode: "speed", speed: 0.00001 };
    pacer.chosen.playing = true;
    for (let i = 0; i < 60; i++) pacer.advance(cluster, 16, 10, SILENT);
    expect(cluster.kernel.now).toBe(9);
  });

  it("does not advance while paused", () => {
    const { cluster } = ticking();
    const pacer = new Pacer(() => 0);
    pacer.advance(cluster, 1000, 10, SILENT);
    expect(cluster.kernel.now).toBe(0);
    expect(pacer.speed).toBe(0);
  });

  it("finishes an instant before it yields, so that a pause has the hash of its time", () => {
    const { cluster } = ticking();
    for (let i = 0; i < 20; i++) cluster.kernel.schedule(500, () => undefined, undefined);
    let now = 0;
    const pacer = new Pacer(() => (now += 10));
    pacer.chosen.pace = { mode: "speed", speed: 1 };
    pacer.chosen.playing = true;
    pacer.advance(cluster, 100, 5, SILENT);
    expect([cluster.kernel.now, cluster.kernel.nextTime()]).toEqual([500, 1000]);
  });

  it("yields when the work budget is used up", () => {
    const { cluster } = ticking();
    let now = 0;
    const pacer = new Pacer(() => (now += 1));
    pacer.chosen.pace = { mode: "speed", speed: 1000 };
    pacer.chosen.playing = true;
    pacer.advance(cluster, 100, 5, SILENT);
    expect(cluster.kernel.now).toBeLessThan(1_000_000);
  });
});

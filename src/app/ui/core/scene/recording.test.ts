import { fc } from "../../../../testing/harness/property";
import { describe, expect, it } from "vitest";
import type { CaptionView, Moment, PodView, Scene, SceneDelta } from "../../../worker/protocol/protocol";
import { applyDelta, fromSnapshot } from "./indexed-scene";
import { mergeDeltas, Recording } from "./recording";

const SECOND = 1e6;

const pod = (uid: string, word: string): PodView =>
  ({ uid, word, node: "w", slot: 0, system: false }) as PodView;

const scene = (pods: readonly PodView[] = [], time = 0): Scene =>
  ({
    time,
    openedAt: 0,
    hosts: {},
    pods: Object.fromEntries(pods.map((one) => [one.uid, one])),
    workloads: {},
    services: {},
    policies: {},
    links: {},
    captions: [],
    beat: null,
  }) as unknown as Scene;

const caption = (id: number, at: number, weight: 0 | 1 | 2 = 1): CaptionView =>
  ({
    id,
    at,
    weight,
    key: "you-typed",
    values: { line: `${id}` },
    cause: 0,
    about: [],
  }) satisfies CaptionView;

const moment = (
  time: number,
  word: string,
  rest: Partial<Moment> & { captions?: CaptionView[] } = {},
): Moment => ({
  done: rest.done ?? 0,
  messages: rest.messages ?? [],
  delta: {
    time,
    upsert: { pods: [pod("a", word)] },
    remove: {},
    ...(rest.captions ? { captions: rest.captions } : {}),
  },
});

const wordAt = (recording: Recording, time: number, done = Infinity): string | undefined =>
  recording.at({ time, done }).folded.scene.pods["a"]?.word;

describe("captions", () => {
  it("resolve to the instant that shows their effect, even if no time passed", () => {
    const recording = new Recording(scene([pod("a", "before")]), 0);
    recording.add(moment(1000, "before"));
    recording.add(moment(1000, "after", { done: 1, captions: [caption(7, 1000)] }));
    const { time, done } = recording.instantOfCaption(caption(7, 1000));
    expect(wordAt(recording, time, done)).toBe("after");
  });

  it("are listed in order, also at one instant", () => {
    const recording = new Recording(scene(), 0);
    for (const id of [3, 5]) {
      const { delta, ...rest } = moment(1000, `${id}`);
      recording.add({ ...rest, delta: { ...delta, beat: caption(id, 1000) } });
    }
    expect(recording.beatsOf().map(({ id }) => id)).toEqual([3, 5]);
  });
});

describe("a recording", () => {
  it("returns past instants unchanged while it grows", () => {
    const recording = new Recording(scene([pod("a", "0")]), 0);
    for (let i = 1; i <= 1000; i++) recording.add(moment(i * 1000, String(i)));
    expect([0, 1500, 64_000, 65_000, 999_999].map((time) => wordAt(recording, time))).toEqual([
      "0",
      "1",
      "64",
      "65",
      "999",
    ]);
    expect(recording.head.scene.pods["a"]?.word).toBe("1000");
    expect(recording.end).toEqual({ time: 1_000_000, done: 0 });
  });

  it("distinguishes the instants before and after an action at the same time", () => {
    const recording = new Recording(scene([pod("a", "calm")]), 0);
    recording.add(moment(5 * SECOND, "calm"));
    recording.add(moment(5 * SECOND, "dead", { done: 1 }));
    recording.add(moment(6 * SECOND, "gone", { done: 1 }));
    const before = recording.before({ at: 5 * SECOND, done: 0 });
    expect(before).toEqual({ time: 5 * SECOND, done: 0 });
    expect(wordAt(recording, before.time, before.done)).toBe("calm");
    expect(wordAt(recording, 5 * SECOND)).toBe("dead");
    // The effect of an action is visible at the time of the action.
    expect(recording.after(5 * SECOND)).toEqual({ time: 5 * SECOND, done: 1 });
    expect(recording.after(5.5 * SECOND)).toEqual({ time: 6 * SECOND, done: 1 });
  });

  it("thins old instants, but keeps actions and important captions", () => {
    const recording = new Recording(scene([pod("a", "0")]), 0);
    const frames = 36_000;
    for (let i = 1; i <= frames; i++) {
      const done = i < 5000 ? 0 : 1;
      const captions = i === 9000 ? [caption(1, i * 100_000, 2)] : undefined;
      recording.add(moment(i * 100_000, String(i), captions ? { done, captions } : { done }));
    }
    expect(recording.length).toBeLessThan(5000);
    expect(wordAt(recording, 500 * SECOND, 0)).toBe("4999");
    expect(recording.at(recording.after(900 * SECOND)).folded.scene.captions).toHaveLength(1);
    // The resolution is 8 s for an hour ago, and 0.2 s for a minute ago.
    expect(Number(wordAt(recording, 100 * SECOND))).toBeGreaterThan(920);
    expect(Number(wordAt(recording, 3540 * SECOND))).toBeGreaterThan(35_397);
  });

  it("branches at an instant without changing the original", () => {
    const recording = new Recording(scene([pod("a", "0")]), 0);
    for (let i = 1; i <= 200; i++)
      recording.add(moment(i * SECOND, String(i), { captions: [caption(i, i * SECOND)] }));
    const other = recording.branch(
      { time: 100 * SECOND, done: 0 },
      scene([pod("a", "other")], 100 * SECOND),
      0,
    );
    other.add(moment(101 * SECOND, "new", { captions: [caption(101, 101 * SECOND)] }));
    expect(wordAt(other, 50 * SECOND)).toBe("50");
    expect(wordAt(other, 100 * SECOND)).toBe("other");
    expect(wordAt(other, 500 * SECOND)).toBe("new");
    expect(other.captions).toHaveLength(101);
    expect(wordAt(recording, 150 * SECOND)).toBe("150");
    expect(recording.captions).toHaveLength(200);
  });

  it("has no past or captions when branched before its beginning", () => {
    const captioned = { ...scene([pod("a", "late")], 50 * SECOND), captions: [caption(7, 40 * SECOND)] };
    const recording = new Recording(captioned, 1);
    const { delta, ...rest } = moment(50 * SECOND, "late", { done: 1 });
    recording.add({ ...rest, delta: { ...delta, beat: caption(7, 40 * SECOND) } });
    const again = recording.branch({ time: 0, done: 0 }, scene([pod("a", "new")]), 0);
    expect(again.head.scene.beat).toBeNull();
    expect(again.captions).toEqual([]);
    expect([again.beginning.time, again.length]).toEqual([0, 1]);
    const same = recording.branch({ time: 50 * SECOND, done: 1 }, scene([], 50 * SECOND), 1);
    expect(same.head.scene.beat?.id).toBe(7);
  });

  it("returns the recorded steps between two instants", () => {
    const recording = new Recording(scene([pod("a", "0")]), 0);
    for (let i = 1; i <= 150; i++) recording.add(moment(i * SECOND, String(i)));
    const from = { time: 60 * SECOND, done: 0 };
    const times = recording.between(from, 70 * SECOND).map(({ delta }) => delta.time / SECOND);
    expect(times).toEqual([61, 62, 63, 64, 65, 66, 67, 68, 69, 70]);
  });

  it("returns only the messages in flight", () => {
    const recording = new Recording(scene(), 0);
    const message = (id: number, sent: number, received: number, quiet = false) =>
      ({ id, sent, received, quiet }) as Moment["messages"][number];
    const messages = [message(1, 0, 900), message(2, 500, 2500), message(3, 500, 2500, true)];
    recording.add(moment(1000, "1", { messages }));
    recording.add(moment(2000, "2"));
    recording.add(moment(3000, "3"));
    expect(recording.at({ time: 2000, done: 0 }).messages.map(({ id }) => id)).toEqual([2]);
    expect(recording.at({ time: 3000, done: 0 }).messages).toEqual([]);
  });
});

it("a merged delta equals its deltas applied in order", async () => {
  const uid = fc.constantFrom("a", "b", "c");
  const change = fc
    .record({ set: fc.uniqueArray(uid), gone: fc.uniqueArray(uid), word: fc.string({ maxLength: 3 }) })
    .map(({ set, gone, word }): SceneDelta => {
      const removed = gone.filter((id) => !set.includes(id));
      return { time: 1, upsert: { pods: set.map((id) => pod(id, word)) }, remove: { pods: removed } };
    });
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 6 }), (changes) => {
      const oneByOne = fromSnapshot(scene([pod("b", "first")]));
      for (const one of changes) applyDelta(oneByOne, one);
      const atOnce = fromSnapshot(scene([pod("b", "first")]));
      applyDelta(atOnce, changes.reduce(mergeDeltas));
      expect(atOnce.scene.pods).toEqual(oneByOne.scene.pods);
    }),
  );
});

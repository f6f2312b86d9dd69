import { fc } from "../../../../testing/harness/property";
import { describe, expect, it } from "vitest";
import type { HostView, PodView, Scene, SceneDelta } from "../../../worker/protocol/protocol";
import type { IndexedScene } from "./indexed-scene";
import { applyDelta, fromSnapshot } from "./indexed-scene";

const host = (id: string, index: number): HostView =>
  ({ id, index, kind: id.startsWith("m") ? "master" : "worker", powered: true }) as HostView;

const pod = (uid: string, node: string, slot: number, system = false): PodView =>
  ({ uid, node, slot, system }) as PodView;

const sceneOf = (hosts: readonly HostView[], pods: readonly PodView[]): Scene =>
  ({
    time: 0,
    openedAt: 0,
    hosts: Object.fromEntries(hosts.map((view) => [view.id, view])),
    pods: Object.fromEntries(pods.map((view) => [view.uid, view])),
    workloads: {},
    services: {},
    policies: {},
    links: {},
    captions: [],
  }) as unknown as Scene;

const delta = (upsert: SceneDelta["upsert"], remove: SceneDelta["remove"] = {}): SceneDelta => ({
  time: 1,
  upsert,
  remove,
});

const uidsOn = ({ lists }: IndexedScene, node: string): string[] =>
  (lists.podsOf[node] ?? []).map(({ uid }) => uid);

describe("the indexed scene", () => {
  it("orders hosts by index and pods by slot", () => {
    const folded = fromSnapshot(
      sceneOf([host("w2", 1), host("m1", 0), host("w1", 0)], [pod("b", "w1", 1), pod("a", "w1", 0)]),
    );
    expect(folded.lists.workers).toEqual(["w1", "w2"]);
    expect(folded.lists.masters).toEqual(["m1"]);
    expect(uidsOn(folded, "w1")).toEqual(["a", "b"]);
  });

  it("lists a pod with the unscheduled ones while its node has no machine", () => {
    const folded = fromSnapshot(sceneOf([host("w1", 0)], [pod("a", "w1", 0), pod("b", "w2", 0)]));
    const places = (): string[][] => ["", "w1", "w2"].map((node) => uidsOn(folded, node));
    expect(places()).toEqual([["b"], ["a"], []]);
    applyDelta(folded, delta({}, { hosts: ["w1"] }));
    expect(places()).toEqual([["a", "b"], [], []]);
    applyDelta(folded, delta({ hosts: [host("w2", 1)] }, { pods: ["a"] }));
    expect(places()).toEqual([[], [], ["b"]]);
  });

  it("preserves the identity of unaffected lists", () => {
    const folded = fromSnapshot(
      sceneOf([host("w1", 0), host("w2", 1)], [pod("a", "w1", 0), pod("b", "w2", 0)]),
    );
    const { workers } = folded.lists;
    const others = folded.lists.podsOf["w2"];
    applyDelta(folded, delta({ pods: [pod("a", "w1", 3)], hosts: [host("w1", 0)] }));
    expect(folded.lists.podsOf["w2"]).toBe(others);
    expect(folded.lists.workers).toBe(workers);
  });

  it("excludes system pods, which are drawn as processes", () => {
    const folded = fromSnapshot(sceneOf([], [pod("a", "m1", 0, true)]));
    expect(folded.lists.podCount).toBe(0);
    applyDelta(folded, delta({ pods: [pod("a", "m1", 0, false)] }));
    expect(folded.lists.podCount).toBe(1);
  });

  it("has the same lists after any deltas as after an equivalent snapshot", async () => {
    const uid = fc.constantFrom("a", "b", "c", "d");
    const change = fc.record({
      uid,
      node: fc.constantFrom("", "w1", "w2"),
      slot: fc.nat(3),
      system: fc.boolean(),
      gone: fc.boolean(),
    });
    await fc.assert(
      fc.property(fc.array(fc.array(change, { maxLength: 4 }), { maxLength: 8 }), (frames) => {
        const folded = fromSnapshot(sceneOf([], []));
        for (const frame of frames) {
          const last = new Map(frame.map((one) => [one.uid, one]));
          const pods = [...last.values()].filter(({ gone }) => !gone);
          const removed = [...last.values()].filter(({ gone }) => gone).map((one) => one.uid);
          const upsert = pods.map((one) => pod(one.uid, one.node, one.slot, one.system));
          applyDelta(folded, delta({ pods: upsert }, { pods: removed }));
        }
        const whole = fromSnapshot(sceneOf([], Object.values(folded.scene.pods)));
        expect(folded.lists.podsOf).toEqual(whole.lists.podsOf);
        expect(folded.lists.podCount).toBe(whole.lists.podCount);
      }),
    );
  });
});

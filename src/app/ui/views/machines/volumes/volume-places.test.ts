import { describe, expect, it } from "vitest";
import type { PodView, VolumeView } from "../../../../worker/protocol/protocol";
import { testStageGeometry } from "../testing/stage-geometry";
import { volumePlaces } from "./volume-places";

const layout = testStageGeometry({}, { slots: 2, volumes: true });

const volume = (more: Partial<VolumeView> = {}): VolumeView => ({
  id: "Volume/default/data",
  namespace: "default",
  name: "data",
  size: "1Gi",
  state: "used",
  node: "worker-1",
  slot: 1,
  pod: "db",
  tied: false,
  why: "",
  ...more,
});
const pod = (uid: string, slot: number): PodView => ({ uid, slot }) as PodView;
const place = (volumes: readonly VolumeView[], pods: readonly PodView[]) =>
  volumePlaces(layout, volumes, { "worker-1": pods });

describe("a volume is placed", () => {
  const card = layout.hosts.get("worker-1")!;

  it("below its pod, and stays there after the pod is gone", () => {
    const [below] = place([volume()], [pod("db", 1)]);
    expect(below).toMatchObject({ bare: false });
    expect(place([volume({ state: "free", pod: "" })], [])).toMatchObject([{ x: below?.x, y: below?.y }]);
  });

  it("as an icon only if its pod has several volumes", () => {
    const both = place([volume(), volume({ id: "Volume/default/logs" })], [pod("db", 1)]);
    expect(both.map(({ bare }) => bare)).toEqual([true, true]);
    expect(both[0]!.x + both[0]!.w).toBeLessThan(both[1]!.x);
  });

  it("inside the bottom of its machine if another pod has taken the slot", () => {
    const [at] = place([volume({ state: "free", pod: "" })], [pod("web", 1)]);
    expect(at?.y).toBe(card.y + card.h - 23);
  });

  it("on no card while it has no node", () => {
    expect(place([volume({ node: "", slot: -1 })], [])).toEqual([]);
  });
});

import { describe, expect, it } from "vitest";
import { isPodReady } from "../../kubernetes/api/objects/meta";
import type { Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { updateArchive } from "./archive";
import { inspect } from "./inspect";
import type { Row } from "./inspect-types";

/** Advances time, updating the archive every ten seconds. */
function pass(world: ClusterHarness, seconds: number): void {
  for (let i = 0; i < seconds; i += 10) {
    world.run(10 * SECOND);
    updateArchive(world.cluster);
  }
}

const rows = (summary: readonly Row[]): Record<string, string> =>
  Object.fromEntries(summary.map(([key, value]) => [key, value]));

describe("inspect, at an earlier time", () => {
  const world = new ClusterHarness({ masters: 1, seed: 3 });
  updateArchive(world.cluster);
  const webPods = (): readonly Pod[] =>
    [...world.cluster.recorded.pods.values()].filter(({ metadata }) => metadata.name.startsWith("web-"));
  world.until("web is ready", () => webPods().filter(isPodReady).length === 3);
  const id = "Deployment/default/web";
  const before = world.cluster.kernel.now;
  const then = inspect(world.cluster, { kind: "workload", id });
  const [pod] = webPods();
  const uid = pod?.metadata.uid ?? "";
  const podThen = inspect(world.cluster, { kind: "pod", uid });
  world.scale("web", 0);
  pass(world, 60);

  it("shows the version recorded at that time", () => {
    expect(inspect(world.cluster, { kind: "workload", id }, before).object).toEqual(then.object);
    expect(inspect(world.cluster, { kind: "workload", id }).object).not.toEqual(then.object);
  });

  it("shows an object that was deleted since", () => {
    expect(inspect(world.cluster, { kind: "pod", uid }).object).toBeNull();
    const shown = inspect(world.cluster, { kind: "pod", uid }, before);
    expect([shown.title, shown.object]).toEqual([podThen.title, podThen.object]);
    expect(rows(shown.summary)["node"]).toBe(pod?.spec.nodeName);
    expect(shown.why).toEqual(podThen.why);
  });

  it("shows the last state and causes of a deleted pod", () => {
    const { title, summary, why } = inspect(world.cluster, { kind: "pod", uid });
    expect(title).toBe(podThen.title);
    expect(rows(summary)).toMatchObject({
      node: pod?.spec.nodeName,
      end: expect.stringMatching(/Z$/) as string,
    });
    expect(why.from).toEqual([uid]);
    expect(inspect(world.cluster, { kind: "pod", uid: "nobody" }).title).toBe("nobody");
  });

  it("omits later events and objects", () => {
    const reasons = (at?: number): string[] =>
      inspect(world.cluster, { kind: "pod", uid }, at).events.map(({ reason }) => reason);
    expect(reasons()).toContain("Killing");
    expect(reasons(before)).toContain("Started");
    expect(reasons(before)).not.toContain("Killing");
    expect(inspect(world.cluster, { kind: "workload", id }, 0).object).toBeNull();
  });
});

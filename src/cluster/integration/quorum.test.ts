import { describe, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const CACHED = "/api/v1/namespaces/default/pods?resourceVersion=0";

describe("with two of three masters powered off", () => {
  it.each([
    ["1", "2"],
    ["2", "3"],
  ])("requests hang and fail without masters %s and %s, until one is powered on", (...lost) => {
    const world = new ClusterHarness();
    for (const n of lost) world.do({ type: "power-off", host: `master-${n}` });
    // First wait for connections to the powered-off masters to be detected as dead.
    world.until("an answer", () => world.get(CACHED).status === 200, 15 * SECOND);
    world.run(20 * SECOND);
    const station = new KubectlStation(world);
    for (const [line, seconds] of [
      ["get pods", 60],
      ["get pod x", 60],
      ["create namespace x", 34],
    ] as const) {
      const sentAt = world.now;
      expect(station.run(line).err).toMatch(/^Error from server \(Timeout\): /);
      expect((world.now - sentAt) / SECOND).toBeCloseTo(seconds, 0);
      expect(world.get(CACHED).status).toBe(429);
    }
    world.do({ type: "power-on", host: `master-${lost[0]}` });
    const back = world.now;
    expect(station.run("scale deployment web --replicas=5").err).toBe("");
    expect(
      station.run("wait deployment web --for=jsonpath={.status.readyReplicas}=5 --timeout=90s").err,
    ).toBe("");
    expect(world.now - back).toBeLessThan(60 * SECOND);
  });
});

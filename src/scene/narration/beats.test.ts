import { expect, it } from "vitest";
import { actorPathsOf } from "../../shared/contracts/actors";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SceneBuilder } from "../scene-builder";

it("orders beats so that their scenes never go back in time", () => {
  const world = new ClusterHarness();
  world.scale("web", 8);
  world.run(40 * SECOND);
  const builder = new SceneBuilder(world.cluster);
  builder.snapshot();
  builder.onUserAction();
  const containers = [{ name: "web", image: "kubarium/web:2.0" }];
  const body = { spec: { template: { spec: { containers } } } };
  const headers = { "content-type": "application/strategic-merge-patch+json" };
  const path = "/apis/apps/v1/namespaces/default/deployments/web";
  world.do({ type: "http", id: "image", request: { method: "PATCH", path, headers, body } });
  for (let passed = 0; passed < 120; passed++) {
    world.run(0.004 * SECOND);
    builder.delta();
  }
  const narrated: { key: string; until: number }[] = [];
  while (builder.showNextBeat()) {
    const { key = "", at = 0, until = at } = builder.beat ?? {};
    narrated.push({ key, until });
  }
  expect(narrated.map(({ key }) => key)).toEqual([
    "deployment-image",
    "replicaset-made",
    "replicaset-scaled",
    "pods-deleted",
    "endpoints-removed",
    "replicaset-scaled",
    "pods-created",
    "pods-placed",
    "pods-found",
  ]);
  expect(narrated.map(({ until }) => until)).toEqual(
    narrated.map(({ until }) => until).toSorted((a, b) => a - b),
  );
});

it("keeps a displayed beat's count in sync with the scene", () => {
  const world = new ClusterHarness({ masters: 1, traffic: 0, workload: "none" });
  const builder = new SceneBuilder(world.cluster);
  const waiting = (): number =>
    Object.values(builder.snapshot().pods).filter(({ node, recorded }) => recorded && node === "").length;
  const labels = { app: "big" };
  const containers = [{ name: "big", image: "nginx", resources: { requests: { cpu: "100" } } }];
  const template = { metadata: { labels }, spec: { containers } };
  const body = {
    metadata: { name: "big" },
    spec: { replicas: 3, selector: { matchLabels: labels }, template },
  };
  world.request({ method: "POST", path: "/apis/apps/v1/namespaces/default/deployments", body });
  /** Collects the counts that the beat shows over time. */
  const counted = (): readonly number[] => {
    const counts = new Set<number>();
    for (let passed = 0; passed < 50; passed++) {
      world.run(0.1 * SECOND);
      builder.delta(true);
      if (builder.beat?.key !== "pods-unplaced") continue;
      counts.add(builder.beat.values.pods.length);
      expect(builder.beat.values.pods).toHaveLength(waiting());
    }
    return [...counts];
  };
  expect(counted().at(-1)).toBe(3);
  builder.onUserAction();
  world.scale("big", 8);
  expect(counted().at(-1)).toBe(8);
  builder.onUserAction();
  world.scale("big", 0);
  counted();
  expect([waiting(), builder.beat?.key]).not.toEqual([0, "pods-unplaced"]);
});

it("counts a controller's whole batch, but not pods that came too late", () => {
  const world = new ClusterHarness();
  const builder = new SceneBuilder(world.cluster);
  builder.snapshot();
  /** Returns the beats after scaling to this many replicas. */
  const beatsAfterScaling = (replicas: number, seconds: number): ReadonlyMap<string, unknown> => {
    builder.onUserAction();
    world.scale("web", replicas);
    const narrated = new Map<string, unknown>();
    for (let passed = 0; passed < seconds; passed += 0.02) {
      world.run(0.02 * SECOND);
      builder.delta();
      while (builder.showNextBeat()) if (builder.beat) narrated.set(builder.beat.key, builder.beat.values);
    }
    return narrated;
  };
  expect(beatsAfterScaling(60, 0.6).get("pods-created")).toMatchObject({ all: 57 });
  const fewer = beatsAfterScaling(3, 5);
  expect(fewer.get("pods-deleted")).toMatchObject({ all: expect.any(Number) as number });
  expect([...fewer.keys()]).not.toContain("pods-created");
  expect([...fewer.keys()]).not.toContain("pods-unplaced");
});

it("lists exactly the actors of the pods that a beat still mentions", () => {
  const world = new ClusterHarness({ masters: 1 });
  const builder = new SceneBuilder(world.cluster);
  builder.snapshot();
  builder.onUserAction();
  world.scale("web", 8);
  let found = 0;
  for (let passed = 0; passed < 100; passed++) {
    world.run(0.02 * SECOND);
    builder.delta();
    while (builder.showNextBeat()) {
      const { beat } = builder;
      if (beat?.key !== "pods-found") continue;
      const acted = new Set(actorPathsOf(beat).map(([first]) => first));
      expect(acted).toEqual(new Set(beat.values.nodes.map((node) => `${node}/kubelet`)));
      found = Math.max(found, acted.size);
    }
  }
  expect(found).toBeGreaterThan(1);
});

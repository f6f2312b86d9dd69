import { expect, it } from "vitest";
import { EMPTY_CLUSTER } from "../../cluster/default-cluster";
import { missingStarts } from "../../cluster/start-stop/start-order";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { roundsOfAction, trailOf } from "../inside/trail";
import { SceneBuilder } from "../scene-builder";
import type { Action } from "../sequence/roots";
import { sequenceOf } from "../sequence/sequence";

const CONFIG = { ...EMPTY_CLUSTER, workers: 1, traffic: 1 };

it("shows each Start's own effects in the sequence and the tour", () => {
  const world = new ClusterHarness(CONFIG, { rounds: true, traceMessages: 8192 });
  const { cluster } = world;
  const actions: Action[] = [];
  const rows = new Map<string, string[] | undefined>();
  const stops = new Map<string, string[]>();
  for (const command of missingStarts(cluster)) {
    actions.push({ at: world.now, done: actions.length, deed: { key: command.type, values: command } });
    world.do(command);
    world.run(9 * SECOND);
    const trail = trailOf(cluster.kernel, roundsOfAction(cluster.kernel), false);
    rows.set(
      command.component,
      sequenceOf(cluster, {}, actions)?.rows.map(({ label }) => `${label.key} ${label.name}`),
    );
    stops.set(
      command.component,
      trail.stops.map(({ process }) => process.name),
    );
  }
  expect(rows.get("kube-apiserver")?.length).toBeLessThan(12);
  expect(rows.get("cloud-controller-manager")?.join()).toContain("untaint");
  expect(stops.get("containerd")).toEqual([]);
  expect(stops.get("kube-scheduler")?.slice(0, 2)).toEqual(["kube-scheduler", "kubelet"]);
});

it("produces the same component start captions live and after a replay", () => {
  const world = new ClusterHarness(CONFIG);
  const live = new SceneBuilder(world.cluster);
  for (const command of missingStarts(world.cluster).toReversed()) {
    world.do(command);
    live.delta();
    world.run(5 * SECOND);
  }
  const effects = (builder: SceneBuilder): string =>
    builder
      .snapshot()
      .captions.flatMap(({ key, values }) => (key === "you-started" ? values.effect : []))
      .join(" ");
  expect(effects(live)).toBe("no-api no-api no-containerd no-kubelet no-api no-etcd works");
  expect(effects(new SceneBuilder(world.cluster))).toBe(effects(live));
});

/** Starts a cluster's components in quick succession, and samples the checklist and the traffic throughout. */
import { expect, it } from "vitest";
import type { ClusterConfig } from "../../cluster/commands";
import { SITE } from "../../cluster/traffic/published-site";
import { EMPTY_CLUSTER } from "../../cluster/default-cluster";
import { MS, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import type { Scene } from "../model/scene";
import { SceneBuilder } from "../scene-builder";

const SAMPLE_INTERVAL = 100 * MS;

/** @param isReversed starts all components at once, in reverse order, instead of each when it is due */
function build(config: Partial<ClusterConfig>, isReversed = false): Scene[] {
  const { cluster } = new ClusterHarness({ ...EMPTY_CLUSTER, ...config });
  const builder = new SceneBuilder(cluster);
  const scenes: Scene[] = [];
  const end = cluster.kernel.now + 60 * SECOND;
  while (cluster.kernel.now < end) {
    const scene = builder.snapshot();
    scenes.push(scene);
    const possible = scene.checklist?.missing.filter(({ blockedBy }) => !blockedBy) ?? [];
    const next = isReversed ? possible.at(-1) : possible[0];
    // kube-proxy is missing until its request has arrived, so it may be started twice.
    if (next && (next.due || isReversed))
      cluster.apply({ type: "start-component", host: next.host, component: next.component });
    cluster.kernel.runUntil(cluster.kernel.now + SAMPLE_INTERVAL);
  }
  return scenes;
}

const isComplete = ({ checklist }: Scene): boolean => checklist?.lines.every(({ met }) => met) === true;
const causesIn = (scenes: readonly Scene[]): string[] =>
  scenes.flatMap(({ checklist }) => checklist?.cause?.key ?? []);

it.each<Partial<ClusterConfig>>([
  { seed: 1 },
  { seed: 2 },
  { seed: 3, masters: 3 },
  { seed: 4, cloud: false },
])("a completed checklist stays complete, and no request fails: %o", (config) => {
  const scenes = build(config);
  const first = scenes.findIndex(isComplete);
  expect(first).toBeGreaterThan(0);
  const rest = scenes.slice(first);
  expect(
    rest.filter((scene) => !isComplete(scene) || scene.traffic.okShare < 1).map(({ time }) => time),
  ).toEqual([]);
  expect(rest[0]?.services[SITE]?.external.includes("pending")).toBe(config.cloud === false);
  expect(causesIn(scenes)).toContain("process-starting");
  expect(causesIn(scenes)).not.toContain("process-down");
});

it("in reverse order, narrates the installer before the controllers, and never counts 0 etcd members", () => {
  const scenes = build({}, true);
  const keys = scenes.at(-1)?.captions.flatMap(({ key, background }) => (background ? [] : key)) ?? [];
  expect(keys.filter((key) => key === "addons-installed" || key === "replicaset-made")).toEqual([
    "addons-installed",
    "replicaset-made",
  ]);
  const blockers = scenes.flatMap(({ checklist }) =>
    checklist?.missing.map(({ blockedBy }) => blockedBy?.key),
  );
  expect(blockers).toContain("etcd-starting");
  expect(blockers).not.toContain("no-quorum");
});

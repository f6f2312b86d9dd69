import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SceneBuilder } from "../scene-builder";

type Action = (world: ClusterHarness, dnsHosts: readonly string[]) => void;

const deleteNodes =
  (count: number): Action =>
  (world, dnsHosts) => {
    for (const host of dnsHosts.slice(0, count)) {
      world.do({ type: "power-off", host });
      world.request({ method: "DELETE", path: `/api/v1/nodes/${host}` });
    }
  };
const scaleDns: Action = (world) =>
  void world.patch("/apis/apps/v1/namespaces/kube-system/deployments/coredns", { spec: { replicas: 3 } });

it.each([
  ["omits the replacement of one DNS pod", deleteNodes(1), false, false],
  ["narrates that replacement on request", deleteNodes(1), true, true],
  ["narrates the loss of all DNS pods", deleteNodes(2), false, true],
  ["narrates the user's own change to DNS", scaleDns, false, true],
])("%s", (_, act, isRequested, expected) => {
  const world = new ClusterHarness();
  const builder = new SceneBuilder(world.cluster);
  builder.narratesSystemPods = isRequested;
  const { pods, time } = builder.snapshot();
  act(
    world,
    Object.values(pods).flatMap(({ name, node }) => (name.startsWith("coredns") ? node : [])),
  );
  const beats = [];
  for (let second = 0; second < 90; second++) {
    world.run(SECOND);
    builder.delta();
    while (builder.showNextBeat()) beats.push(builder.beat?.values);
  }
  expect(JSON.stringify(beats).includes("coredns")).toBe(expected);
  expect(JSON.stringify(builder.snapshot().captions.filter(({ at }) => at > time))).toContain("coredns");
});

import { expect, it } from "vitest";
import { SECOND } from "../machine/kernel/time";
import { ClusterHarness } from "../testing/harness/cluster-harness";
import { updateArchive } from "./inspection/archive";
import { nodeGraceTimer } from "./narration/outlook";
import { podTimers } from "./views/pod-timers";
import { clusterHealthOf } from "./narration/cluster-health";

/** End times, in seconds, of the timers after a machine failure. Each is read once the clocks are correct again. */
function ends(seconds: number): number[] {
  const world = new ClusterHarness({ masters: 1, workers: 2 });
  const { cluster } = world;
  const { recorded, kernel } = cluster;
  const set = (on: boolean): void => {
    for (const target of ["master-1", "worker-1"])
      world.do({ type: "fault", fault: "clock-skew", target, on, seconds });
  };
  const pass = (time: number): void => {
    set(true);
    world.run(time * SECOND);
    set(false);
    recorded.refresh();
    updateArchive(cluster);
  };
  const ofPod = (): number => {
    const pod = [...recorded.pods.values()].find(
      ({ metadata, spec }) => metadata.namespace === "default" && spec.nodeName === "worker-1",
    )!;
    return podTimers(cluster, pod, recorded.nodes.get("worker-1"), undefined)[0]!.end;
  };
  pass(45);
  world.do({ type: "power-off", host: "worker-1" });
  const found = [
    nodeGraceTimer(cluster, kernel.network.hosts.get("worker-1")!, clusterHealthOf(cluster))!.end,
  ];
  for (const time of [90, 280]) {
    pass(time);
    found.push(ofPod());
  }
  return found.map((end) => Math.floor(end / SECOND));
}

const right = ends(0);

it.each([172_800, 20, -20])("countdowns are unchanged when clocks were %i s ahead", (seconds) => {
  expect(ends(seconds)).toEqual(right);
});

import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { watchesOf } from "../../shared/contracts/actors";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import type { CaptionView } from "../model/captions";
import { SceneBuilder } from "../scene-builder";

function start() {
  const world = new ClusterHarness({ masters: 1, workers: 2 }, { rounds: true });
  world.run(5 * SECOND);
  const builder = new SceneBuilder(world.cluster);
  const of = (key: string): CaptionView =>
    builder.snapshot().captions.findLast((one) => one.key === key && !one.background)!;
  return { world, builder, of };
}

const from = "master-1/kube-apiserver";

it("names the watch event behind the writes of a controller, the scheduler and a kubelet", () => {
  const { world, of } = start();
  world.scale("web", 4);
  world.run(15 * SECOND);
  const to = "master-1/kube-controller-manager";
  const web = { from, to, type: "MODIFIED", kind: "Deployment", namespace: "default", name: "web" };
  expect(of("replicaset-scaled").watch).toEqual(web);
  expect(of("pods-created")).toMatchObject({ path: [to, from], watch: { from, to, kind: "ReplicaSet" } });
  expect(of("pods-placed").watch).toMatchObject({
    to: "master-1/kube-scheduler",
    type: "ADDED",
    kind: "Pod",
  });
  const { watch, path } = of("pods-found");
  expect(watch).toMatchObject({ from, to: path?.[0], kind: "Pod", name: of("pods-placed").watch?.name });
  // A user and a readiness probe cause these.
  expect([of("deployment-scaled").watch, of("pods-ready").watch]).toEqual([undefined, undefined]);
  // A scene that is built later, as after a replay, agrees.
  expect(new SceneBuilder(world.cluster).snapshot().captions).toContainEqual(of("pods-found"));
});

it("names none for the writes that timers cause after a node fails", () => {
  const { world, of } = start();
  world.cluster.apply({ type: "power-off", host: "worker-2" });
  world.run(370 * SECOND);
  expect([of("node-silent").watch, of("pods-evicted").watch]).toEqual([undefined, undefined]);
  expect(of("pods-created").watch).toMatchObject({ kind: "Pod", type: "MODIFIED" });
});

it("keeps one watch event for each actor of a merged beat", () => {
  const { world, builder } = start();
  world.scale("web", 7);
  const beats: CaptionView[] = [];
  for (let step = 0; step < 10; step++) {
    world.run(SECOND / 5);
    builder.delta();
    while (builder.showNextBeat()) beats.push(builder.beat!);
  }
  const found = beats.find(({ key }) => key === "pods-found")!;
  expect(new Set(watchesOf(found).map(({ to }) => to))).toEqual(
    new Set(["worker-1/kubelet", "worker-2/kubelet"]),
  );
  expect(found.otherWatches).toHaveLength(1);
});

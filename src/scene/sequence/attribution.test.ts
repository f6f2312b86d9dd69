import { expect, it } from "vitest";
import type { Command } from "../../cluster/commands";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { TunedCluster } from "../../testing/harness/tuned-cluster";
import { gapOf } from "../gap/gap";
import { gapLogOf } from "../gap/recorder";
import { captionOf } from "../narration/captions";
import { attributeFaults } from "./attribution";
import type { Action } from "./roots";
import { sequenceOf } from "./sequence";
import type { SequenceQuery } from "./types";

function setup() {
  const world = new ClusterHarness({ traffic: 0 }, { rounds: true, traceMessages: 1024, onOpen: gapLogOf });
  const { cluster } = world;
  const leader = cluster.kernel.trace.factsAfter(0).findLast(({ kind }) => kind === "raft-leader")!.host;
  const actions: Action[] = [];
  const apply = (command: Command, seconds: number): { root: number; at: number } => {
    const [at, done] = [world.now, actions.length];
    actions.push({ at, done, deed: { key: "input", values: {} } });
    world.do(command);
    world.run(seconds * SECOND);
    return { root: 2 * done, at };
  };
  const rows = (query: SequenceQuery): string =>
    sequenceOf(cluster, query, actions)!
      .rows.map(({ label }) => `${label.key} ${label.name}`)
      .join();
  return { world, leader, apply, rows };
}

const off = (host: string): Command => ({ type: "power-off", host });

it.each([
  ["master", 0],
  ["master", 5],
  ["worker", 0.5],
  ["worker", 100],
])("separates the effects of two power cuts: %s first, %f s apart", (first, pause) => {
  const { leader, apply, rows } = setup();
  const hosts = first === "master" ? [leader, "worker-2"] : ["worker-2", leader];
  const roots = hosts.map((host, index) => apply(off(host), index === 0 ? pause : 400));
  const [master, worker] = (first === "master" ? roots : roots.toReversed()).map(rows);
  expect(master).toMatch(/ask-vote.*leads.*lease.*silent master/);
  expect(master).not.toMatch(/(?:silent|taint) worker|web/);
  expect(worker).toMatch(/silent worker-2.*evict web.*ready web/);
  expect(worker).not.toMatch(/vote|leads|lease|master/);
});

it.each<Command>([
  { type: "cut", a: "worker-1", b: "*", direction: "both" },
  { type: "fault", fault: "process-frozen", target: "worker-1/kubelet", on: true },
  { type: "fault", fault: "zone-outage", target: "zone-a", on: true },
  { type: "shell", id: "a", session: "a", width: 80, line: "ssh worker-1 sudo systemctl stop kubelet" },
])("attributes a node's missed heartbeats to $type, not to later faults", (command) => {
  const { apply, rows } = setup();
  const roots = [
    apply(command, 3),
    apply(off("worker-2"), 1),
    apply({ type: "slow-disk", host: "worker-1", factor: 2 }, 90),
  ];
  expect(roots.map((root) => rows(root).match(/(?<=silent )worker-\d/g))).toEqual([
    ["worker-1"],
    ["worker-2"],
    null,
  ]);
});

it("attributes missed heartbeats to the right fault when the grace period is extended", () => {
  const tuned = new TunedCluster();
  tuned.addFlags("kube-controller-manager", "--node-monitor-grace-period=200s", "--leader-elect=false");
  const { world } = tuned;
  tuned.sh("ssh worker-1 sudo systemctl stop kubelet");
  world.run(150 * SECOND);
  world.do({ type: "slow-disk", host: "worker-1", factor: 2 });
  world.run(90 * SECOND);
  const silent = [...attributeFaults(world.cluster).detections].filter(
    ([fact]) => captionOf(fact)?.key === "node-silent",
  );
  expect(silent.map(([, fault]) => fault.data)).toMatchObject([{ type: "shell" }]);
});

it("attributes an election to the repair that restored the quorum", () => {
  const { leader, apply, rows } = setup();
  const host = leader === "master-1" ? "master-2" : "master-1";
  const roots = [apply(off(host), 0), apply(off(leader), 30), apply({ type: "power-on", host }, 90)];
  expect(roots.map((root) => /leads|lease/.test(rows(root)))).toEqual([false, false, true]);
});

it.each<Command>([off("worker-2"), { type: "cut", a: "worker-2", b: "*", direction: "both" }])(
  "starts the chart at the $type that disrupted a replica, not at a later fault",
  (command) => {
    const { world, apply } = setup();
    const worker = { ...apply(command, 10), host: "worker-2" };
    const master = { ...apply(off("master-3"), 90), host: "master-3" };
    expect(gapOf(world.cluster, { from: master.at, faults: [worker, master] })).toMatchObject({
      origin: worker.at,
      disruptedHosts: ["worker-2"],
    });
  },
);

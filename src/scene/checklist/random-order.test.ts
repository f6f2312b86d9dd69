import { expect } from "vitest";
import { conditionHolds } from "../../kubernetes/api/objects/meta";
import type { Cluster } from "../../cluster/cluster";
import { memberOf } from "../../cluster/components/member-of";
import { EMPTY_CLUSTER } from "../../cluster/default-cluster";
import { Rng } from "../../machine/kernel/rng";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import { RuleTable } from "../../kubernetes/node/kube-proxy/rule-table";
import { shimsOf } from "../../kubernetes/node/runtime/shims";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { healthViolations } from "../../testing/harness/swarm/health";
import { startOrStopRandomly } from "../../testing/harness/swarm/start-stop";
import { itSampled } from "../../testing/harness/soak";
import type { ChecklistView, Goal } from "../model/checklist";
import { SceneBuilder } from "../scene-builder";

const SAMPLE_INTERVAL = 500 * MS;

/** Reads processes, container shims and stored objects directly, without the scene's views. */
function actualState({ kernel, recorded, machines }: Cluster): Record<Goal, boolean> {
  const workers = [...kernel.network.hosts.values()].filter(({ kind }) => kind === "worker");
  const members = machines.masters.flatMap((host) => memberOf(host) ?? []);
  const leader =
    members.some(({ role }) => role === "leader") && 2 * members.length > machines.masters.length;
  const pods = [...recorded.pods.values()].filter(({ metadata }) => metadata.labels?.["app"] === "web");
  const addresses = workers
    .flatMap((host) => [...shimsOf(host).containers.values()])
    .filter(({ process, sandbox }) => process?.alive && sandbox.config.name.startsWith("web-"))
    .map(({ sandbox }) => sandbox.ip);
  const endpoints = workers.flatMap((host) => RuleTable.of(host)?.ports ?? []).flatMap(({ all }) => all);
  const rules = endpoints.some(({ ip }) => addresses.includes(ip));
  return {
    leader,
    api: leader && machines.masters.some(({ processes }) => processes.get("kube-apiserver")?.listening),
    pods: pods.length > 0,
    node: workers.some(({ name }) => conditionHolds(recorded.nodes.get(name)?.status.conditions, "Ready")),
    scheduled: pods.some(({ spec }) => spec.nodeName),
    container: addresses.length > 0,
    rules,
    users: rules && machines.users.outcomes().ok > 0,
  };
}

const SEEDS = Array.from({ length: 30 }, (_, i) => i + 1);
/** Every fifth seed has three masters. */
const SAMPLE = [1, 5];

itSampled(
  SAMPLE,
  SEEDS.filter((seed) => !SAMPLE.includes(seed)),
)(
  "the checklist tracks random starts and stops, completes, and leaves the hash unchanged (seed %i)",
  (seed) => {
    const config = { ...EMPTY_CLUSTER, seed, masters: seed % 5 === 0 ? 3 : 1, traffic: 1 };
    const { cluster } = new ClusterHarness(config);
    const { kernel } = cluster;
    const builder = new SceneBuilder(cluster);
    let checklist: ChecklistView | undefined = builder.snapshot().checklist;
    const run = (duration: Micros): void => {
      for (const end = kernel.now + duration; kernel.now < end;) {
        kernel.runUntil(Math.min(end, kernel.now + SAMPLE_INTERVAL));
        checklist = builder.delta(true).checklist ?? checklist;
        const actual = actualState(cluster);
        const untrue = checklist?.lines.filter(({ goal, met }) => met && !actual[goal]);
        expect(untrue, `at ${kernel.now}`).toEqual([]);
      }
    };
    const rng = new Rng(seed, "order");
    for (let left = rng.between(5, 25); left > 0; left--) {
      startOrStopRandomly(cluster, rng);
      run(rng.below(30 * SECOND));
    }
    const problems = (): unknown[] => [
      ...cluster.missingStarts(),
      ...healthViolations(cluster),
      ...(checklist?.lines.filter(({ met }) => !met) ?? []),
    ];
    for (let left = 100; left > 0 && problems().length > 0; left--) {
      const next = checklist?.missing.find(({ blockedBy }) => !blockedBy);
      if (next)
        expect(
          cluster.apply({ type: "start-component", host: next.host, component: next.component }).ok,
        ).toBe(true);
      run(10 * SECOND);
    }
    expect(problems()).toEqual([]);

    const unprobed = new ClusterHarness(config).cluster;
    for (const { at, command } of cluster.history.entries) {
      if (at > unprobed.kernel.now) unprobed.kernel.runUntil(at);
      unprobed.apply(command);
    }
    unprobed.kernel.runUntil(kernel.now);
    expect(unprobed.hash()).toBe(cluster.hash());
  },
);

/** The facts that the map states about etcd, failed machines, the users and a story, in a simulated cluster. */
import { expect, it } from "vitest";
import "../../../engine/lazy/whole";
import { SECOND } from "../../../machine/kernel/time";
import { applicationOf } from "../../../scene/application/application";
import { mastersOf } from "../../../scene/masters/masters";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { captionToString } from "../../i18n/captions";
import { scaleRequest } from "../core/actions/requests";
import { failureOf } from "../views/application/labels";
import { outageOf } from "../views/shared/kit/machine-state";
import { needsMastersView } from "../views/machines/etcd/masters-query";
import { mastersStateOf } from "../views/machines/etcd/masters-state";
import { milestonesOf, narratedMilestone, tallyOf } from "../views/workload-cards/milestones";

const WEB = "Deployment/default/web";

function start() {
  const harness = new ClusterHarness({ masters: 3, workers: 3, traffic: 10 }, { rounds: true });
  const { cluster } = harness;
  const builder = new SceneBuilder(cluster);
  const scene = () => builder.snapshot();
  const act = (command: Parameters<typeof cluster.apply>[0]) => {
    builder.onUserAction();
    cluster.apply(command);
  };
  const run = (seconds: number) => {
    for (let left = seconds; left > 0; left -= 0.5) {
      harness.run(Math.min(left, 0.5) * SECOND);
      builder.delta();
    }
  };
  const masters = () => Object.values(scene().hosts).filter(({ kind }) => kind === "master");
  return {
    cluster,
    builder,
    scene,
    act,
    run,
    masters,
    leaderOf: (name: string) =>
      masters().find(({ processes }) => processes.some((one) => one.name === name && one.role === "leading"))!
        .id,
    scale: (replicas: number) =>
      act({
        type: "http",
        id: `scale ${replicas}`,
        request: scaleRequest(scene().workloads[WEB]!, replicas),
      }),
    etcd() {
      const { health, links } = scene();
      const view = needsMastersView(scene()) ? mastersOf(cluster) : undefined;
      return mastersStateOf(view, { masters: masters(), links: Object.values(links), health });
    },
  };
}

it("keeps the old replicas on a member without power, until it has caught up", () => {
  const { scene, act, run, scale, masters } = start();
  const { id } = masters().find(({ etcd }) => etcd?.role === "follower")!;
  const stale = () =>
    masters().flatMap((host) => Object.values(host.etcdData!.staleReplicas).map((n) => [host.id, n]));
  act({ type: "power-off", host: id });
  run(30);
  scale(5);
  run(20);
  expect([scene().workloads[WEB]?.want, stale()]).toEqual([5, [[id, 3]]]);
  act({ type: "power-on", host: id });
  run(60);
  expect(stale()).toEqual([]);
});

it("draws the votes of an election, and asks for no records at rest", () => {
  const { scene, act, run, masters, leaderOf, cluster } = start();
  expect(needsMastersView(scene())).toBe(false);
  const old = leaderOf("etcd");
  act({ type: "power-off", host: old });
  run(3);
  const { meter, votes, members } = mastersStateOf(mastersOf(cluster), {
    masters: masters(),
    links: [],
    health: scene().health,
  });
  const hostWith = (role: string) => members.find((one) => one.role === role)?.host;
  expect([meter.counts, meter.have, hostWith("down")]).toEqual(["votes", 2, old]);
  expect(votes).toEqual([
    { kind: "vote", from: hostWith("follower"), to: hostWith("leader"), state: "arrived" },
  ]);
});

it("says at once that a write without a quorum waits, and later where it has failed", () => {
  const { act, run, scale, etcd, builder } = start();
  for (const host of ["master-1", "master-3"]) act({ type: "power-off", host });
  run(8);
  expect(etcd()).toMatchObject({ meter: { have: 1, need: 2, result: "no-quorum" }, blocked: undefined });
  scale(4);
  run(0.5);
  while (builder.beat?.key !== "you-sent" && builder.showNextBeat());
  expect(captionToString(builder.beat!)).toContain("Your change cannot be stored: etcd has no quorum.");
  expect(etcd().blocked?.state).toBe("pending");
  run(70);
  expect(etcd().blocked?.state).toMatch(/timed-out|failed/);
});

it.each([
  ["noPower", { type: "power-off", host: "worker-2" }],
  ["cutOff", { type: "cut", a: "worker-2", b: "*", direction: "both" }],
  ["cutOff", { type: "cut", a: "worker-2", b: "load-balancer", direction: "both" }],
  ["noKubelet", { type: "stop-component", host: "worker-2", component: "kubelet" }],
] as const)("names the outage %s after %j, and counts down to the second of NotReady", (outage, command) => {
  const { scene, act, run } = start();
  const timed = () => Object.values(scene().hosts).filter(({ node }) => node?.timers.length);
  run(13);
  expect(timed()).toEqual([]);
  act(command);
  run(2);
  expect(timed().map((host) => [host.id, outageOf(host)])).toEqual([["worker-2", outage]]);
  const { end } = timed()[0]!.node!.timers[0]!;
  run((end - scene().time) / SECOND - 0.5);
  expect(scene().hosts["worker-2"]?.node?.word).toBe("Ready");
  run(1);
  expect([scene().hosts["worker-2"]?.node?.word, timed()]).toEqual(["NotReady", []]);
});

it("has no countdown for a worker that is cut from all machines, but still reaches the load balancer", () => {
  const { scene, act, run } = start();
  for (const b of ["master-1", "master-2", "master-3", "worker-2", "worker-3"])
    act({ type: "cut", a: "worker-1", b, direction: "both" });
  run(70);
  expect(scene().hosts["worker-1"]?.node).toMatchObject({ word: "Ready", timers: [] });
});

it("has no countdown while no controller can act, and begins it again with a new leader", () => {
  const { scene, act, run, leaderOf, masters } = start();
  const host = leaderOf("kube-controller-manager");
  const timer = () => scene().hosts[host]?.node?.timers[0];
  const failedAt = scene().time;
  act({ type: "power-off", host });
  run(5);
  expect(timer()).toBeUndefined();
  run(25);
  expect(timer()!.end).toBeGreaterThan(failedAt + 60 * SECOND);
  act({ type: "power-off", host: masters().find(({ powered }) => powered)!.id });
  run(1);
  expect(timer()).toBeUndefined();
});

it("counts the same responses on the map and in Application, and reports no failure beside 0 failed", () => {
  const { scene, act, run, cluster } = start();
  act({ type: "power-off", host: "worker-2" });
  run(12);
  const failed = () => scene().traffic.responses!.filter((isOk) => !isOk).length;
  const { responses, graph } = applicationOf(cluster, {});
  expect(failed()).toBeGreaterThan(5);
  expect(responses.filter(({ isOk }) => !isOk)).toHaveLength(failed());
  expect(failureOf(graph.edges.find(({ from }) => from === "users")!)).toContain(
    `${Math.ceil(2.5 * failed())}% fail`,
  );
  while (failed() > 0) run(0.5);
  expect(scene().problems.map(({ key }) => key)).not.toContain("requests");
});

it("marks the milestone of each caption of a scale-up, and shows no failure on the way", () => {
  const { scene, run, scale, builder } = start();
  const marked = new Map<string, string | undefined>();
  const causes: unknown[] = [];
  scale(12);
  for (let step = 0; step < 300; step++) {
    run(0.02);
    const { workloads, pods, problems } = scene();
    const web = workloads[WEB]!;
    const tally = tallyOf(
      web,
      web.pods.map((uid) => pods[uid]!),
      true,
    );
    causes.push(...milestonesOf(web, tally, problems).flatMap(({ cause }) => cause ?? []));
    while (builder.showNextBeat()) marked.set(builder.beat!.key, narratedMilestone(builder.beat!, web));
  }
  expect(causes).toEqual([]);
  expect(Object.fromEntries(marked)).toMatchObject({
    "deployment-scaled": "desired",
    "pods-created": "created",
    "pods-placed": "scheduled",
    "pods-ready": "ready",
    "deployments-done": undefined,
  });
});

it("says that a workload has no pods only once they are gone", () => {
  const { scene, run, cluster } = start();
  const value = { preStop: { sleep: { seconds: 5 } } };
  const patch = JSON.stringify([{ op: "add", path: "/spec/template/spec/containers/0/lifecycle", value }]);
  const terminal = new PageTerminal(cluster, "test");
  terminal.type(`kubectl patch deploy/web --type json -p '${patch}'`).finish(300);
  run(60);
  terminal.type("kubectl scale deploy/web --replicas 0");
  const since = scene().time;
  const hasEnded = () => scene().captions.some(({ key, at }) => key === "workloads-settled" && at > since);
  for (let step = 0; step < 400 && !hasEnded(); step++) run(0.05);
  expect([hasEnded(), scene().workloads[WEB]?.pods]).toEqual([true, []]);
});

it("shows no failed probe and no eviction countdown on a worker that has returned", () => {
  const { scene, act, run } = start();
  act({ type: "power-off", host: "worker-2" });
  run(120);
  act({ type: "power-on", host: "worker-2" });
  run(4);
  const restarted = [];
  for (let step = 0; step < 1000; step++) {
    run(0.004);
    const { workloads, pods, hosts, problems } = scene();
    const own = workloads[WEB]!.pods.map((uid) => pods[uid]!);
    const pod = own.find(({ node }) => node === "worker-2")!;
    if (hosts["worker-2"]?.node?.word === "Ready")
      expect(pod.timers.map(({ name }) => name)).not.toContain("toleration");
    if (pod.containers[0]?.state === "Running" && pod.restarts > 0 && !pod.believedReady)
      restarted.push(
        milestonesOf(workloads[WEB]!, tallyOf(workloads[WEB]!, own, true), problems).at(-1)?.cause,
      );
  }
  expect(new Set(restarted)).toEqual(new Set([undefined]));
});

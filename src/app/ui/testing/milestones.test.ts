/** Tests the milestones of simulated workloads, from the cluster's state to the reason on the card. */
import { expect, it } from "vitest";
import "../../../engine/lazy/whole";
import { SceneBuilder } from "../../../scene/scene-builder";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { captionToString } from "../../i18n/captions";
import { milestoneReason } from "../../i18n/milestones";
import { applyDelta, fromSnapshot, podsSelector } from "../core/scene/indexed-scene";
import { areUsersPodsOff } from "../core/scene/user-services";
import { lookOf } from "../views/shared/kit/pod-state";
import { barNotesOf, notesOf, settledTextOf } from "../views/workload-cards/card-content";
import { milestonesOf, tallyOf } from "../views/workload-cards/milestones";

const WEB = "Deployment/default/web";

function start() {
  const harness = new ClusterHarness({ masters: 1, workers: 3 });
  const builder = new SceneBuilder(harness.cluster);
  const terminal = new PageTerminal(harness.cluster, "test");
  /** The five counts. The highlighted one is in brackets, and a reason follows its count. */
  function card(truth = true, id = WEB): string {
    const { hosts, workloads, pods, problems, reportedProblems } = builder.snapshot();
    const workload = workloads[id];
    if (!workload) throw new Error(`no ${id}`);
    const own = workload.pods.flatMap((uid) => pods[uid] ?? []);
    return milestonesOf(workload, tallyOf(workload, own, truth), truth ? problems : reportedProblems)
      .map(
        ({ count, isGap, cause, nodeCauses }) =>
          (isGap ? `[${count}]` : count) + (cause ? ` (${milestoneReason(cause, hosts, nodeCauses)})` : ""),
      )
      .join(" ");
  }
  /** The bar's words in place of the milestones, or "…" for the milestones, and its notes. */
  function bar(id = WEB): string {
    const { hosts, workloads, pods: all, problems } = builder.snapshot();
    const workload = workloads[id];
    if (!workload) throw new Error(`no ${id}`);
    const pods = workload.pods.flatMap((uid) => all[uid] ?? []);
    const milestones = milestonesOf(workload, tallyOf(workload, pods, true), problems).map((milestone) => {
      const reason = milestone.cause && milestoneReason(milestone.cause, hosts);
      const context = { reason, pending: workload.want, problems, truth: true };
      return { ...milestone, notes: notesOf({ workload, pods, milestone }, context) };
    });
    const notes = barNotesOf(workload, pods, milestones).map(({ text }) => text);
    return [settledTextOf(workload, pods, milestones) ?? "…", ...notes].join("; ");
  }
  /** The distinct cards until the condition holds. */
  function cardsUntil(isDone: (last: string) => boolean): readonly string[] {
    const seen = [card()];
    // The control plane takes only milliseconds for its steps.
    for (let step = 0; step < 3000 && !isDone(seen.at(-1) ?? ""); step++) {
      harness.run(SECOND / (step < 1000 ? 2000 : 100));
      if (card() !== seen.at(-1)) seen.push(card());
    }
    return seen;
  }
  return {
    harness,
    builder,
    terminal,
    card,
    bar,
    cardsUntil,
    shell: (line: string) => void terminal.type(line).finish(300),
  };
}

it("moves the gap down the rows when scaling up, and stops at Created when scaling down", () => {
  const { terminal, cardsUntil } = start();
  terminal.type("kubectl scale deploy/web --replicas 4");
  const up = ["3 3 3 3 3", "4 [3] 3 3 3", "4 4 [3] 3 3", "4 4 4 [3] 3", "4 4 4 4 [3]", "4 4 4 4 4"];
  expect(cardsUntil((card) => card === "4 4 4 4 4")).toEqual(up);
  terminal.type("kubectl scale deploy/web --replicas 3");
  expect(cardsUntil((card) => card === "3 3 3 3 3")).toEqual(["4 4 4 4 4", "3 [4] 4 4 4", "3 3 3 3 3"]);
});

it.each([
  ["scale deploy/web --replicas 4; sleep 20", /^all ready$/],
  ["scale deploy/web --replicas 1; sleep 40", /^ready$/],
  ["scale deploy/web --replicas 0; sleep 0.1", /^…; 3 Terminating$/],
  ["scale deploy/web --replicas 0; sleep 40", /^no pods$/],
  ["autoscale deploy/web --min 3 --max 5 --cpu 50%; sleep 40", /^all ready$/],
  ["autoscale deploy/web --min 3 --max 5 --memory 1Gi; sleep 40", /^all ready; autoscaler: memory: /],
  ["set image deploy/web '*=missing'; sleep 40", /^…; \w*ImagePull\w*; At most 4 pods/],
])("folds the milestones only at rest, after kubectl %s", (line, expected) => {
  const { shell, bar } = start();
  shell(`kubectl ${line}`);
  expect(bar()).toMatch(expected);
});

it("keeps the milestones unfolded for a failure that changes no count yet", () => {
  const { harness, bar } = start();
  harness.do({ type: "stop-component", host: "master-1", component: "kube-scheduler" });
  harness.run(30 * SECOND);
  expect(bar()).toBe("…; no scheduler");
});

const PROBE =
  '[{"op":"add","path":"/spec/template/spec/containers/0/readinessProbe","value":{"tcpSocket":{"port":9}}}]';

it.each([
  ["set resources deploy/web --requests cpu=99 --limits cpu=99", /^3 4 \[3\] \(Insufficient cpu\) 3 3$/],
  ["set image deploy/web '*=missing'", /^3 4 4 \[3\] \((ErrImagePull|ImagePullBackOff)\) 3$/],
  [`patch deploy/web --type json -p '${PROBE}'`, /^3 4 4 4 \[3\] \(Readiness probe failed\)$/],
  [
    "taint node master-1 node-role.kubernetes.io/control-plane-; kubectl taint node worker-1 gpu:NoSchedule; " +
      "kubectl set resources deploy/web --requests cpu=99 --limits cpu=99",
    /^3 4 \[3\] \(1 node\(s\) had untolerated taint\(s\), Insufficient cpu\) 3 3$/,
  ],
  ["rollout pause deploy/web; kubectl set image deploy/web '*=missing'", /^3 3 3 3 3$/],
  [
    "create quota q --hard pods=3; sleep 5; kubectl scale deploy/web --replicas 4",
    /^4 \[3\] \(exceeded quota: q\) 3 3 3$/,
  ],
])("gives the reason after kubectl %s", (line, expected) => {
  const { shell, card } = start();
  shell(`kubectl ${line}; sleep 70`);
  expect(card()).toMatch(expected);
  expect(card(false)).toBe(card());
});

it("counts a dead worker's pod as running only in the API's data, and names a stopped owner", () => {
  const { harness, shell, card } = start();
  harness.do({ type: "power-off", host: "worker-3" });
  harness.run(10 * SECOND);
  expect([card(), card(false)]).toEqual(["3 3 3 [2] (worker-3 is down) 3", "3 3 3 3 3"]);
  harness.run(60 * SECOND);
  expect([card(), card(false)]).toEqual([
    "3 3 3 [2] (worker-3 is down) 2",
    "3 3 3 3 [2] (worker-3 is NotReady)",
  ]);
  harness.do({ type: "stop-component", host: "master-1", component: "kube-scheduler" });
  shell("sleep 25; kubectl scale deploy/web --replicas 4; sleep 2");
  expect(card()).toBe("4 4 [3] (no scheduler) 2 (worker-3 is down) 2");
  harness.do({ type: "stop-component", host: "master-1", component: "etcd" });
  harness.run(30 * SECOND);
  expect(card()).toMatch(/^4 \(etcd has no quorum/);
});

it("shows no pod as starting on workers without power, and counts all of those workers", () => {
  const { harness, builder, terminal, card, cardsUntil } = start();
  const looks = (truth: boolean): readonly string[] => {
    const pods = Object.values(builder.snapshot().pods).filter(({ workload }) => workload === WEB);
    return pods.map((pod) => lookOf(pod, truth));
  };
  terminal.type("kubectl scale deploy/web --replicas 6");
  cardsUntil(() =>
    Object.values(builder.snapshot().pods).some(({ status }) => status === "ContainerCreating"),
  );
  for (const host of ["worker-1", "worker-2"]) harness.do({ type: "power-off", host });
  expect(card()).toContain("(2 nodes down");
  expect(areUsersPodsOff(builder.snapshot())).toBe(false);
  harness.do({ type: "power-off", host: "worker-3" });
  expect(areUsersPodsOff(builder.snapshot())).toBe(true);
  expect(looks(true)).not.toContain("creating");
  expect(looks(false)).toContain("creating");
});

it("selects the same list of pods until one of them changes", () => {
  const indexed = fromSnapshot(start().builder.snapshot());
  const [own, other] = Object.values(indexed.scene.pods);
  if (!own || !other) throw new Error("no pods");
  const select = podsSelector([own.uid]);
  const first = select(indexed.scene);
  applyDelta(indexed, { time: 1, upsert: { pods: [{ ...other, restarts: 1 }] }, remove: {} });
  expect(select(indexed.scene)).toBe(first);
  applyDelta(indexed, { time: 2, upsert: { pods: [{ ...own, restarts: 2 }] }, remove: {} });
  expect(select(indexed.scene)).toEqual([{ ...own, restarts: 2 }]);
});

it("counts the pods of a StatefulSet and a DaemonSet", () => {
  const { harness, card, bar } = start();
  for (const [kind, name] of [
    ["StatefulSet", "db"],
    ["DaemonSet", "log"],
  ] as const) {
    const labels = { app: name };
    const template = { metadata: { labels }, spec: { containers: [{ name, image: "missing" }] } };
    const spec = { ...(name === "db" && { replicas: 2 }), selector: { matchLabels: labels }, template };
    const body = { apiVersion: "apps/v1", kind, metadata: { name }, spec };
    harness.request({
      method: "POST",
      path: `/apis/apps/v1/namespaces/default/${kind.toLowerCase()}s`,
      body,
    });
  }
  harness.run(10 * SECOND);
  expect(card(true, "StatefulSet/default/db")).toMatch(/^2 \[1\] 1 0 \(\w*ImagePull\w*\) 0$/);
  expect(card(true, "DaemonSet/default/log")).toMatch(/^3 3 3 \[0\] \(\w*ImagePull\w*\) 0$/);
  expect(bar("DaemonSet/default/log")).toMatch(/^…; \w*ImagePull\w*; one for each eligible node$/);
});

it("reports a workload's autoscaler, its reason for scaling, and the budget", () => {
  const { shell, builder } = start();
  shell(
    "kubectl autoscale deploy/web --min 4 --max 5 --cpu 50%; kubectl create pdb b --selector app=web --min-available 2",
  );
  shell("sleep 90");
  const { workloads, captions } = builder.snapshot();
  expect(workloads[WEB]).toMatchObject({
    autoscaler: { cpu: { target: 50 } },
    budget: { name: "b", desiredHealthy: 2 },
  });
  expect(workloads[WEB]?.autoscaler?.cpu?.usage).toBeGreaterThanOrEqual(0);
  expect(captions.map((caption) => captionToString(caption))).toContain(
    "The autoscaler scaled web from 3 to 4 replicas. Reason: Current number of replicas below Spec.MinReplicas.",
  );
});

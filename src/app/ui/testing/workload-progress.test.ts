/** Tests that the status, the card and Why agree on each kind of workload. */
import { expect, it, vi } from "vitest";
import "../../../engine/lazy/whole";
import type { ClusterConfig } from "../../../cluster/commands";
import { SECOND } from "../../../machine/kernel/time";
import { inspect } from "../../../scene/inspection/inspect";
import { objectNamesOf } from "../../../scene/objects/names";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import { captionToString } from "../../i18n/captions";
import { milestoneReason } from "../../i18n/milestones";
import { problemText, statusOf } from "../../i18n/problems";
import { reasonText } from "../../i18n/why";
import {
  jobSummaryOf,
  notesOf,
  ownerOf,
  progressNoteOf,
  qualifiersOf,
} from "../views/workload-cards/card-content";
import { podStatusLabel } from "../views/shared/kit/pod-state";
import { hasPodChurn } from "../views/machines/pods/pod-forecast";
import { milestonesOf, tallyOf } from "../views/workload-cards/milestones";

const NGINX = { name: "c", image: "nginx:1.27" };
const sleeping = (seconds: number): object => ({
  name: "c",
  image: "busybox",
  command: ["sleep", `${seconds}`],
});

function manifest(kind: string, spec: object = {}, pod: object = {}, metadata: object = {}): object {
  const labels = { app: kind.toLowerCase() };
  const template = { metadata: { labels }, spec: { containers: [NGINX], ...pod } };
  const job = { template: { spec: { restartPolicy: "Never", containers: [sleeping(1)], ...pod } } };
  const [apiVersion, own] =
    kind === "Job"
      ? ["batch/v1", job]
      : kind === "CronJob"
        ? ["batch/v1", { schedule: "* * * * *", jobTemplate: { spec: job } }]
        : kind === "ReplicationController"
          ? ["v1", { selector: labels, template }]
          : ["apps/v1", { selector: { matchLabels: labels }, template }];
  return { apiVersion, kind, metadata: { name: "a", ...metadata }, spec: { ...own, ...spec } };
}

function start(config: Partial<ClusterConfig> = {}) {
  const harness = new ClusterHarness({ masters: 1, workers: 2, workload: "none", traffic: 0, ...config });
  const builder = new SceneBuilder(harness.cluster);
  const terminal = new PageTerminal(harness.cluster, "test");
  const shell = (line: string): void => void terminal.type(line).finish(600);
  const scene = () => builder.snapshot();
  function card(kind: string) {
    const { workloads, pods: all, hosts, problems } = scene();
    const workload = workloads[`${kind}/default/a`];
    if (!workload) throw new Error(`no ${kind}`);
    const pods = workload.pods.flatMap((uid) => all[uid] ?? []);
    const rows = milestonesOf(workload, tallyOf(workload, pods, true), problems).map((milestone) => {
      const input = { workload, pods, milestone };
      const reason = milestone.cause && milestoneReason(milestone.cause, hosts);
      const notes = notesOf(input, { reason, pending: workload.want, problems, truth: true });
      const count = milestone.isGap ? `[${milestone.count}]` : milestone.count;
      return [`${count} ${ownerOf(input).label}`, ...notes.map(({ text }) => text)].join("; ");
    });
    return {
      workload,
      pods,
      rows,
      note: progressNoteOf(workload)?.text,
      job: jobSummaryOf(workload, pods, true),
    };
  }
  return {
    harness,
    builder,
    shell,
    scene,
    card,
    apply: (...items: object[]) =>
      shell(
        `echo '${JSON.stringify({ apiVersion: "v1", kind: "List", items })}' | kubectl apply -f -; sleep 20`,
      ),
    texts: () => scene().problems.map(problemText),
    whyPod: (uid = "") =>
      inspect(harness.cluster, { kind: "pod", uid }).why.reasons.map(reasonText).join(" "),
    why: (kind: "workload" | "service", id: string) =>
      inspect(harness.cluster, { kind, id }).why.reasons.map(({ key }) => key),
  };
}

it("names the finalizer that holds the deletion of each kind", () => {
  const kinds = [
    "Deployment",
    "ReplicaSet",
    "ReplicationController",
    "StatefulSet",
    "DaemonSet",
    "Job",
    "CronJob",
  ];
  const { apply, shell, texts, card, why } = start();
  apply(...kinds.map((kind) => manifest(kind, {}, {}, { finalizers: ["a.io/b"] })));
  shell(
    `kubectl delete ${kinds.map((kind) => `${kind}/a`).join(" ")} --cascade=foreground --wait=false; sleep 90`,
  );
  expect(texts()).toEqual(kinds.map((kind) => `the deletion of ${kind} a waits for the finalizer a.io/b`));
  for (const kind of kinds) {
    expect(card(kind).note).toBe("Being deleted. Finalizers: a.io/b");
    expect(card(kind).rows.join()).not.toContain("[");
    expect(why("workload", `${kind}/default/a`)[0]).toBe("finalizers");
  }
});

it("warns of held workloads only while something waits", () => {
  const { apply, shell, texts, card, why } = start();
  apply(
    manifest("Deployment"),
    manifest("StatefulSet", { replicas: 2, updateStrategy: { rollingUpdate: { partition: 1 } } }),
    manifest("DaemonSet", { updateStrategy: { type: "OnDelete" } }),
    manifest("CronJob", { suspend: true, concurrencyPolicy: "Forbid" }, { containers: [sleeping(900)] }),
  );
  shell("kubectl rollout pause deploy/a; sleep 2");
  expect([texts(), card("Deployment").note, card("CronJob").note]).toEqual([[], "Paused", "Suspended"]);
  apply(manifest("Job", { suspend: true }));
  shell(
    `kubectl set env deploy/a sts/a ds/a A=b; kubectl patch cronjob a -p '{"spec":{"suspend":false}}'; sleep 150`,
  );
  expect(texts()).toEqual([
    "rollout of a is paused",
    "rollout of a waits at its partition",
    "rollout of a waits until its old pods are deleted",
    "CronJob a skips runs while a Job is active",
    "Job a is suspended",
  ]);
  expect(card("CronJob").job).toBe("* * * * * · 1 active Job");
  expect(why("workload", "CronJob/default/a")).toEqual(["held", "cron"]);
  expect(why("workload", "StatefulSet/default/a")).toEqual(["held"]);
});

it("counts a Job's successes from its status, and only started pods as running", () => {
  const { apply, shell, card, why } = start();
  apply(manifest("Job", { parallelism: 3 }));
  shell("kubectl delete pods --all; sleep 2");
  expect([card("Job").job, why("workload", "Job/default/a")]).toEqual(["3 done", ["done"]]);
  shell("kubectl delete job a");
  apply(manifest("Job", {}, { containers: [{ name: "c", image: "busybox:nope" }] }));
  expect(card("Job").job).toBe("0 done · 1 not running");
});

it("explains a daemon pod that stays, a disabled autoscaler, another scheduler and a closed port", () => {
  const { apply, shell, card, why } = start();
  const probed = {
    ...NGINX,
    ports: [{ containerPort: 8080 }],
    readinessProbe: { tcpSocket: { port: 8080 } },
  };
  apply(
    manifest("DaemonSet"),
    manifest("Deployment"),
    manifest("StatefulSet", {}, { schedulerName: "second" }),
    manifest("ReplicaSet", {}, { containers: [probed] }),
    manifest("ReplicationController", {}, { containers: [{ ...NGINX, ports: probed.ports }] }),
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: { name: "a" },
      spec: { selector: { app: "replicaset" }, ports: [{ port: 80 }], publishNotReadyAddresses: true },
    },
  );
  shell("kubectl autoscale deploy/a --min 1 --max 2 --cpu 50%; kubectl scale deploy/a --replicas 0");
  shell("kubectl create service externalname b --external-name example.com");
  shell("kubectl taint node worker-1 a=b:NoSchedule; sleep 40");
  expect(card("DaemonSet").rows[1]).toBe("2 DaemonSet controller; 1 stays on a node that takes no new pod");
  expect(card("Deployment").rows[0]).toBe("0 Deployment, in etcd; The autoscaler is disabled at 0 replicas");
  expect(card("StatefulSet").rows[2]).toBe("[0] second; No scheduler named second has picked up the pod");
  expect(
    [card("ReplicaSet"), card("ReplicationController")].map(({ workload }) => workload.reallyReady),
  ).toEqual([0, 1]);
  expect([why("service", "default/a"), why("service", "default/b")]).toEqual([["serves"], ["external-name"]]);
});

it("shows pods on a cut-off node as still running, but not as ready", () => {
  const { harness, apply, card } = start();
  apply(manifest("Deployment", { replicas: 2 }));
  harness.do({ type: "cut", a: "worker-2", b: "load-balancer", direction: "both" });
  const labels = () =>
    card("Deployment")
      .pods.filter(({ node }) => node === "worker-2")
      .flatMap((pod) => [podStatusLabel(pod, true), podStatusLabel(pod, false)]);
  harness.run(70 * SECOND);
  expect(card("Deployment").rows[4]).toMatch(/^\[1\] .*; 1 still running, but reported not ready$/);
  expect(labels()).toEqual(["still running", "Not ready"]);
  harness.run(320 * SECOND);
  expect(labels()).toEqual(["still running", "Terminating"]);
});

it("closes the story on the pod that no scheduler places", () => {
  const { harness, builder, shell, scene } = start();
  harness.do({ type: "stop-component", host: "master-1", component: "kube-scheduler" });
  shell("sleep 25; kubectl run a --image nginx");
  for (let second = 0; second < 30; second++) {
    harness.run(SECOND);
    builder.delta();
    while (builder.showNextBeat());
  }
  expect(statusOf(scene().problems).title).toBe("no scheduler runs, so a stays Pending");
  const { beat } = scene();
  expect(beat && captionToString(beat)).toBe("No scheduler runs, so a stays Pending.");
});

it("reports instances that act without an election only if there are several", () => {
  const { shell, texts } = start({ masters: 3 });
  const edit =
    "sed -i s/--leader-elect=true/--leader-elect=false/ /etc/kubernetes/manifests/kube-scheduler.yaml";
  shell(`ssh master-1 "${edit}"; ssh master-2 "${edit}"; ssh master-3 "${edit}"; sleep 60`);
  expect(texts()).toEqual(["3 instances of kube-scheduler act at once"]);
  const single = start();
  single.shell(`ssh master-1 "${edit}"; sleep 60`);
  expect(single.texts()).toEqual([]);
});

it("counts a Node without a machine, and reports it until it is deleted", () => {
  const { harness, shell, scene, texts } = start({ cloud: false });
  harness.do({ type: "remove-worker", host: "worker-2" });
  harness.run(90 * SECOND);
  expect(scene().health).toMatchObject({ nodesReady: 2, nodesTotal: 3 });
  expect([texts()[0], scene().reportedProblems.map(problemText)[0]]).toEqual([
    "the Node worker-2 has no machine",
    "worker-2 is NotReady",
  ]);
  shell("kubectl delete node worker-2; sleep 90");
  expect(texts()).toEqual([]);
});

it("reports that evictions are held back in an unhealthy zone", () => {
  const workers = [1, 2, 3, 4].map((n) => ({ name: `worker-${n}`, role: "worker", zone: "a" }) as const);
  const { harness, apply, texts } = start({
    cloud: false,
    workers: 4,
    machines: [{ name: "master-1", role: "master", zone: "a" }, ...workers],
  });
  apply(manifest("Deployment", { replicas: 4 }));
  for (const { name: host } of workers.slice(0, 3)) harness.do({ type: "power-off", host });
  harness.run(90 * SECOND);
  expect(texts()).toContain("the node controller holds back evictions: 3 of 5 nodes in a zone are NotReady");
});

it("qualifies only the names that several workloads share", () => {
  const ids = ["Deployment/x/a", "StatefulSet/x/a", "Job/x/b", "Job/y/b", "Job/x/c"];
  expect([...qualifiersOf(ids).values()]).toEqual(["Deployment", "StatefulSet", "x", "y", ""]);
});

it("lists a CronJob under an object's mark, and follows its Events without scanning all Events", () => {
  const { harness, apply, shell, card } = start();
  apply(manifest("CronJob", { concurrencyPolicy: "Forbid" }, { containers: [sleeping(3600)] }));
  expect(objectNamesOf(harness.cluster).map(({ mark }) => mark)).toContain("object:cronjobs/default/a");
  expect(card("CronJob").note).toBeUndefined();
  const scan = vi.spyOn(harness.cluster.recorded.events, "values");
  harness.run(130 * SECOND);
  expect(card("CronJob").workload.progress.state).toBe("held");
  shell("kubectl delete events --all");
  expect(card("CronJob").workload.progress.state).toBe("progressing");
  expect(scan).not.toHaveBeenCalled();
});

it("expects no further change from a paused rollout, or from a daemon pod that may stay", () => {
  const { builder, apply, shell, scene } = start();
  const expected = (): boolean[] => [
    hasPodChurn(Object.values(scene().workloads)),
    builder.outlook().unsettled,
  ];
  apply(manifest("Deployment"), manifest("DaemonSet"));
  shell("kubectl rollout pause deployment a; kubectl set image deployment a c=nginx:1.28");
  shell("kubectl taint node worker-1 gpu=yes:NoSchedule; sleep 10");
  expect(expected()).toEqual([false, false]);
  shell("kubectl rollout resume deployment a");
  expect(expected()).toEqual([true, true]);
});

it("names the container that keeps a Job from completing, and calls no exit with code 0 a crash", () => {
  const { harness, apply, card, texts, whyPod } = start();
  apply(
    manifest("Job", {}, { containers: [sleeping(1), { ...NGINX, name: "proxy" }] }),
    manifest("Deployment", {}, { containers: [sleeping(1)] }),
  );
  harness.run(60 * SECOND);
  expect(texts()).toContain("a cannot complete while its container proxy runs");
  expect(whyPod(card("Job").pods[0]?.uid)).toContain("c has completed, but proxy keeps the pod running");
  expect(whyPod(card("Deployment").pods[0]?.uid)).toMatch(/^Its container exited .* without an error/);
});

it("reports a deleted Node rather than its kube-proxy, until the kubelet restarts", () => {
  const { shell, texts } = start({ cloud: false });
  shell("kubectl delete node worker-1; sleep 120");
  expect(texts()).toEqual(["worker-1 has no Node object"]);
  shell("ssh worker-1 systemctl restart kubelet; sleep 40");
  expect(texts()).toEqual([]);
});

it("says that a pod with a nodeName bypasses the scheduler", () => {
  const { apply, scene } = start();
  scene();
  apply(manifest("ReplicaSet", {}, { nodeName: "worker-1" }));
  const created = scene().captions.filter(({ key }) => key === "pods-created");
  expect(created.map((one) => captionToString(one)).at(-1)).toContain("bypasses the scheduler");
});

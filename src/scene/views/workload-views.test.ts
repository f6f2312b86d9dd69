import { expect, it } from "vitest";
import { KubectlStation } from "../../testing/harness/kubectl";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { SECOND } from "../../machine/kernel/time";
import { inspect } from "../inspection/inspect";
import { SceneBuilder } from "../scene-builder";
import type { WorkloadView } from "../model/workloads";

it("has rows for StatefulSets, DaemonSets and Jobs, with their pods", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2, workload: "none" });
  const builder = new SceneBuilder(world.cluster);
  const rows = (): Readonly<Record<string, WorkloadView>> => builder.snapshot().workloads;
  const template = (name: string): object => ({
    metadata: { labels: { app: name } },
    spec: { containers: [{ name: "c", image: "nginx:1.27" }] },
  });
  const create = (path: string, kind: string, name: string, spec: object): void => {
    const apiVersion = path.startsWith("batch") ? "batch/v1" : "apps/v1";
    const body = { apiVersion, kind, metadata: { name }, spec };
    expect(world.request({ method: "POST", path: `/apis/${path}`, body }).status).toBe(201);
  };
  const apps = "apps/v1/namespaces/default";
  const selector = (app: string): object => ({ matchLabels: { app } });
  create(`${apps}/statefulsets`, "StatefulSet", "db", {
    replicas: 3,
    selector: selector("db"),
    template: template("db"),
  });
  create(`${apps}/daemonsets`, "DaemonSet", "log", { selector: selector("log"), template: template("log") });
  const command = ["sh", "-c", "sleep 60"];
  const containers = [{ name: "c", image: "busybox:1.37", command }];
  create("batch/v1/namespaces/default/jobs", "Job", "pi", {
    template: { spec: { restartPolicy: "Never", containers } },
  });
  world.run(30 * SECOND);
  expect(rows()["StatefulSet/default/db"]).toMatchObject({ want: 3, believedReady: 3, reallyReady: 3 });
  expect(rows()["StatefulSet/default/db"]?.pods).toHaveLength(3);
  expect(rows()["DaemonSet/default/log"]).toMatchObject({
    want: 2,
    believedReady: 2,
    images: ["nginx:1.27"],
  });
  expect(rows()["Job/default/pi"]).toMatchObject({ want: 1, believedReady: 1 });
  expect(inspect(world.cluster, { kind: "workload", id: "Job/default/pi" }).title).toContain("pi");
  world.run(60 * SECOND);
  expect(rows()["Job/default/pi"]).toMatchObject({ want: 0, believedReady: 0 });
});

it("shows a rollout from the template change until no old pod is left, even while stalled", () => {
  const world = new ClusterHarness({ masters: 1, workers: 3 });
  const builder = new SceneBuilder(world.cluster);
  const row = (): WorkloadView | undefined => builder.snapshot().workloads["Deployment/default/web"];
  const update = (body: object): void => {
    const path = "/apis/apps/v1/namespaces/default/deployments/web";
    const headers = { "content-type": "application/merge-patch+json" };
    expect(world.request({ method: "PATCH", path, headers, body }).status).toBe(200);
  };
  const restarted = (at: string): object => ({
    spec: { template: { metadata: { annotations: { "kubectl.kubernetes.io/restartedAt": at } } } },
  });
  expect(row()?.rolling).toBe(false);
  const old = row()?.pods ?? [];
  const before = builder.snapshot().captions.length;
  update(restarted("2026-01-01T00:00:00Z"));
  while (row()?.rolling) world.run(0.05 * SECOND);
  const { replicaSets = [], reallyReady } = row() ?? {};
  expect(replicaSets.filter(({ have }) => have > 0)).toMatchObject([{ current: true, have: 3 }]);
  expect(reallyReady).toBe(3);
  const told = builder
    .snapshot()
    .captions.slice(before)
    .map(({ key }) => key);
  expect(told.filter((key) => key === "deployments-done")).toHaveLength(1);
  // The old pods take time to terminate.
  world.run(30 * SECOND);
  const { pods = [] } = row() ?? {};
  expect(pods.filter((uid) => old.includes(uid))).toEqual([]);

  update({ spec: { paused: true } });
  expect(row()?.rolling).toBe(false);
  update(restarted("2026-01-02T00:00:00Z"));
  world.run(10 * SECOND);
  expect(row()).toMatchObject({ rolling: true, blockedBy: "paused", pods });
});

it("attributes pods to the current owner of their ReplicaSet", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const station = new KubectlStation(world);
  const builder = new SceneBuilder(world.cluster);
  const create = "create deployment web --image=nginx:1.27 --replicas=3";
  for (const [line, kind] of [
    [create, "Deployment"],
    ["delete deployment web --cascade=orphan", "ReplicaSet"],
    [create, "Deployment"],
  ] as const) {
    station.run(line);
    world.run(20 * SECOND);
    const rows = Object.values(builder.snapshot().workloads).filter(({ name }) => name.startsWith("web"));
    expect(rows).toMatchObject([{ kind, believedReady: 3, reallyReady: 3 }]);
  }
});

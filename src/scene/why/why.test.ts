import { describe, expect, it } from "vitest";
import { milliValue } from "../../kubernetes/api/notation/quantity";
import type { Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { ClusterHarness, sharedCluster } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import type { InspectTarget } from "../inspection/inspect-types";
import { SceneBuilder } from "../scene-builder";
import type { Reason, Why } from "./reasons";

const WEB = "/apis/apps/v1/namespaces/default/deployments/web";
const DEPLOYMENT: InspectTarget = { kind: "workload", id: "Deployment/default/web" };

const why = (world: ClusterHarness, target: InspectTarget): Why => inspect(world.cluster, target).why;
const first = (world: ClusterHarness, target: InspectTarget): Reason | undefined =>
  why(world, target).reasons[0];

/** Patches the container of `web` and lets the rollout start. */
function change(world: ClusterHarness, container: object, seconds = 60): void {
  const spec = { template: { spec: { containers: [{ name: "web", ...container }] } } };
  const headers = { "content-type": "application/strategic-merge-patch+json" };
  expect(world.request({ method: "PATCH", path: WEB, headers, body: { spec } }).status).toBe(200);
  world.run(seconds * SECOND);
}

const webPods = (world: ClusterHarness): readonly Pod[] =>
  [...world.cluster.recorded.pods.values()].filter(({ metadata }) => metadata.name.startsWith("web-"));
const newest = (world: ClusterHarness): InspectTarget => {
  const pods = webPods(world).toSorted((a, b) =>
    a.metadata.creationTimestamp < b.metadata.creationTimestamp ? 1 : -1,
  );
  return { kind: "pod", uid: pods[0]?.metadata.uid ?? "" };
};

/** For cases that change nothing about `web` or the machines. */
const healthyWorld = sharedCluster({ masters: 1 });

describe("why", () => {
  it("reports a missing image for both the pod and its workload", () => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { image: "kubarium/nothing:1" });
    const expected = { key: "no-image", values: { image: "kubarium/nothing:1" } };
    expect(first(world, newest(world))).toMatchObject(expected);
    const reasons = why(world, DEPLOYMENT).reasons;
    expect(reasons[0]).toMatchObject(expected);
    expect(reasons[1]).toMatchObject({ key: "rolling", values: { minAvailable: 3, held: "both" } });
  });

  it("names the scheduler that a pod waits for, and its gate", () => {
    const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
    const reasonOf = (name: string, more: object): Reason | undefined => {
      const body = { metadata: { name }, spec: { containers: [{ name, image: "nginx" }], ...more } };
      const headers = { "content-type": "application/json" };
      world.request({ method: "POST", path: "/api/v1/namespaces/default/pods", headers, body });
      world.run(5 * SECOND);
      const uid = world.cluster.recorded.pods.get(`default/${name}`)?.metadata.uid ?? "";
      return first(world, { kind: "pod", uid });
    };
    expect(reasonOf("a", { schedulerName: "mine" })).toEqual({
      key: "other-scheduler",
      values: { name: "mine" },
    });
    expect(reasonOf("b", { schedulingGates: [{ name: "wait" }] })).toEqual({
      key: "gated",
      values: { name: "wait" },
    });
  });

  it("stops reporting a missing StorageClass once it exists", () => {
    const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
    const post = (path: string, body: object): void => {
      world.request({ method: "POST", path, headers: { "content-type": "application/json" }, body });
      world.run(20 * SECOND);
    };
    const said = (): Reason | undefined => first(world, { kind: "volume", id: "Volume/default/data" });
    const resources = { requests: { storage: "1Gi" } };
    const spec = { storageClassName: "late", accessModes: ["ReadWriteOnce"], resources };
    post("/api/v1/namespaces/default/persistentvolumeclaims", { metadata: { name: "data" }, spec });
    expect(JSON.stringify(said())).toContain("not found");
    post("/apis/storage.k8s.io/v1/storageclasses", {
      metadata: { name: "late" },
      provisioner: "csi.nobody.io",
    });
    expect(JSON.stringify(said())).toContain("external provisioner 'csi.nobody.io'");
  });

  it("reports firewalls that block a machine from the API or partition etcd", () => {
    const world = new ClusterHarness({ workers: 1, workload: "none" });
    const terminal = new PageTerminal(world.cluster, "a");
    const worker: InspectTarget = { kind: "host", host: "worker-1" };
    terminal.type("ssh worker-1 iptables -A OUTPUT -p tcp --dport 6443 -j DROP").finish(5);
    expect(why(world, worker)).toMatchObject({
      really: [{ key: "barred" }],
      reasons: [{ key: "believed-ready" }],
    });
    world.run(60 * SECOND);
    expect(why(world, worker)).toMatchObject({ really: [{ key: "barred" }], reasons: [{ key: "silent" }] });
    terminal
      .type("for m in 1 2; do ssh master-$m iptables -A INPUT -p tcp --dport 2380 -j DROP; done")
      .finish(5);
    expect(first(world, { kind: "host", host: "master-3" })).toMatchObject({
      key: "no-quorum",
      values: { alive: 1 },
    });
  });

  it("reports a failing probe's message, also in the pod view", () => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { readinessProbe: { httpGet: { path: "/", port: 9 }, periodSeconds: 2 } });
    const target = newest(world);
    const message = expect.stringMatching(/^Readiness probe failed: .*connection refused/) as string;
    expect(first(world, target)).toEqual({ key: "probe", values: { message } });
    const uid = (target as { uid: string }).uid;
    expect(new SceneBuilder(world.cluster).snapshot().pods[uid]?.why).toEqual(message);
  });

  it("reports a pod's requests and the free capacity", () => {
    const world = new ClusterHarness({ masters: 1 });
    const node = world.cluster.recorded.nodes.get("worker-1");
    const needs = milliValue(node?.status.allocatable?.["cpu"] ?? "0");
    change(world, { resources: { requests: { cpu: `${needs}m` } } }, 5);
    const { reasons, verdicts } = why(world, newest(world));
    const { values } = reasons[0] as Extract<Reason, { key: "too-big" }>;
    expect(reasons[0]?.key).toBe("too-big");
    expect(values).toMatchObject({ resource: "cpu", needs });
    expect(values.free).toBeGreaterThan(0);
    expect(values.free).toBeLessThan(needs);
    expect(verdicts.find(({ node }) => node === values.node)?.reason).toBe("Insufficient cpu");
  });

  it("reports the toleration countdown and the actual cause", () => {
    const world = new ClusterHarness({ masters: 1 });
    const pod = webPods(world).find(({ spec }) => spec.nodeName === "worker-2");
    const target: InspectTarget = { kind: "pod", uid: pod?.metadata.uid ?? "" };
    world.do({ type: "power-off", host: "worker-2" });
    world.run(100 * SECOND);
    const { really, reasons } = why(world, target);
    expect(really).toEqual([{ key: "no-power", values: { host: "worker-2" } }]);
    const [known] = reasons;
    const { seconds } = (known as Extract<Reason, { key: "tolerates" }>).values;
    expect(known?.key).toBe("tolerates");
    world.run(10 * SECOND);
    expect(first(world, target)).toMatchObject({ values: { seconds: seconds - 10 } });
    expect(why(world, { kind: "host", host: "worker-2" })).toMatchObject({
      really,
      reasons: [{ key: "silent" }],
    });
  });

  it("reports the crash count and the time to the next restart", () => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { command: ["sh", "-c", "exit 3"] });
    const reason = first(world, newest(world)) as Extract<Reason, { key: "crashes" }>;
    expect(reason).toMatchObject({ key: "crashes", values: { code: 3 } });
    expect(reason.values.times).toBeGreaterThan(2);
    expect(reason.values.seconds).toBeGreaterThan(0);
  });

  it("reports the last crash while the container runs again", () => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { command: ["sh", "-c", "sleep 15; exit 3"] }, 10);
    const isInThirdRun = ({ status }: Pod) =>
      status.containerStatuses?.some(({ restartCount, state }) => restartCount === 2 && state?.running);
    for (let left = 120; left > 0 && !webPods(world).some(isInThirdRun); left--) world.run(SECOND);
    const uid = webPods(world).find(isInThirdRun)?.metadata.uid ?? "";
    const expected = { key: "crashes", values: { code: 3, times: 2, seconds: 0 } };
    expect(first(world, { kind: "pod", uid })).toMatchObject(expected);
  });

  it.each([
    [
      "echo one; cat /nope; exit 3",
      { key: "last-words", values: { text: expect.stringContaining("/nope") } },
    ],
    [
      "echo one; echo 'Error: no password'; echo '  Set one.'; echo; echo '  See the manual.'; exit 1",
      { key: "last-words", values: { text: "Error: no password" } },
    ],
    ["exec /app/run", { key: "last-words", values: { text: expect.stringContaining("/app/run") } }],
  ])("shows a container's last log line: %s", (script, words) => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { command: ["sh", "-c", script] });
    expect(why(world, newest(world)).reasons).toMatchObject([{ key: "crashes" }, words]);
  });

  it("reports the probe for which a container was killed", () => {
    const world = new ClusterHarness({ masters: 1 });
    const livenessProbe = { httpGet: { port: 8081 }, periodSeconds: 1 };
    change(world, { livenessProbe }, 100);
    expect(why(world, newest(world)).reasons).toMatchObject([
      { key: "probe", values: { message: expect.stringMatching(/^Liveness probe .*connection refused/) } },
      { key: "killed-by-probe" },
    ]);
  });

  it("reports the init container that a pod is waiting for", () => {
    const world = new ClusterHarness({ masters: 1 });
    const command = ["sh", "-c", "until nslookup api; do sleep 2; done"];
    const spec = { template: { spec: { initContainers: [{ name: "wait", image: "busybox", command }] } } };
    const headers = { "content-type": "application/strategic-merge-patch+json" };
    world.request({ method: "PATCH", path: WEB, headers, body: { spec } });
    world.run(60 * SECOND);
    expect(why(world, newest(world)).reasons).toMatchObject([
      { key: "init-runs", values: { name: "wait" } },
      { key: "last-words", values: { text: expect.stringContaining("can't find api") } },
    ]);
  });

  it("reports a pod's missing volume", () => {
    const world = new ClusterHarness({ masters: 1 });
    const spec = { template: { spec: { volumes: [{ name: "look", configMap: { name: "colors" } }] } } };
    const headers = { "content-type": "application/strategic-merge-patch+json" };
    world.request({ method: "PATCH", path: WEB, headers, body: { spec } });
    world.run(150 * SECOND);
    const message = expect.stringContaining('configmap "colors" not found') as string;
    expect(first(world, newest(world))).toEqual({
      key: "cannot-start",
      values: { reason: "FailedMount", message },
    });
  });

  it("reports a missing executable", () => {
    const world = new ClusterHarness({ masters: 1 });
    change(world, { command: ["/app/run.sh"] });
    const message = 'exec: "/app/run.sh": stat /app/run.sh: no such file or directory';
    expect(first(world, newest(world))).toEqual({
      key: "cannot-start",
      values: { reason: "RunContainerError", message },
    });
  });

  it("reports a Service that selects no pods", () => {
    const world = healthyWorld();
    const path = "/api/v1/namespaces/default/services";
    const spec = { selector: { app: "wbe" }, ports: [{ port: 80 }] };
    const body = { apiVersion: "v1", kind: "Service", metadata: { name: "typo" }, spec };
    expect(world.request({ method: "POST", path, body }).status).toBe(201);
    expect(first(world, { kind: "service", id: "default/typo" })).toEqual({
      key: "selects-none",
      values: { selector: "app=wbe" },
    });
    expect(first(world, { kind: "service", id: "default/web" })).toMatchObject({ key: "serves" });
  });

  it("reports lost etcd quorum", () => {
    const world = new ClusterHarness();
    for (const host of ["master-1", "master-2"]) world.do({ type: "power-off", host });
    world.run(5 * SECOND);
    const lost = { key: "no-quorum", values: { alive: 1, members: 3 } };
    expect(first(world, { kind: "process", host: "master-3", process: "etcd" })).toEqual(lost);
    expect(first(world, { kind: "host", host: "workstation" })).toEqual(lost);
  });

  it("explains why a healthy object exists", () => {
    const world = healthyWorld();
    expect(first(world, newest(world))).toEqual({
      key: "kept",
      values: { kind: "Deployment", name: "web", want: 3 },
    });
    expect(first(world, DEPLOYMENT)).toEqual({ key: "as-declared", values: { name: "web", want: 3 } });
    expect(first(world, { kind: "host", host: "worker-1" })).toMatchObject({ key: "node-fine" });
    expect(first(world, { kind: "pod", uid: "nobody" })).toEqual({ key: "not-recorded", values: {} });
  });

  it("reports the result of the latest request", () => {
    const world = healthyWorld();
    world.get("/api/v1/namespaces/default/pods/no");
    expect(first(world, { kind: "host", host: "workstation" })).toMatchObject({
      key: "refused",
      values: { status: 404 },
    });
  });
});

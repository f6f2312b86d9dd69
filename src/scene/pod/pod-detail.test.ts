import { expect, it } from "vitest";
import { Cluster } from "../../cluster/cluster";
import { MAX_LOG_ENTRIES } from "../../cluster/pod-records/pod-record";
import { MAX_GONE_PODS } from "../../cluster/pod-records/pod-recorder";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { podDetailOf } from "./pod-detail";
import type { PodContainer, PodDetail, PodQuery } from "./types";
import { PageTerminal } from "../../testing/harness/page-terminal";

const PODS = "/api/v1/namespaces/default/pods";
const APPS = "/apis/apps/v1/namespaces/default";
const WEB = { name: "app", image: "kubarium/web:1.0" };
const shell = (name: string, script: string): object => ({
  name,
  image: "busybox",
  command: ["sh", "-c", script],
});
const kinds = ({ spans }: PodContainer): string[] =>
  spans.map(({ kind }) => kind).filter((kind) => kind !== "pull");

class World extends ClusterHarness {
  constructor() {
    super({ masters: 1, workers: 1, cloud: false }, { rounds: true });
  }

  post(path: string, body: object): void {
    expect(this.request({ method: "POST", path, body }).status).toBe(201);
  }

  create(spec: object, metadata?: object): void {
    this.post(PODS, { metadata: { name: "p", ...metadata }, spec });
    this.run(30 * SECOND);
  }

  delete(name: string): void {
    this.request({ method: "DELETE", path: `${PODS}/${name}` });
  }

  pod(query?: Partial<PodQuery>): PodDetail {
    return podDetailOf(this.cluster, { namespace: "default", name: "p", ...query })!;
  }

  get app(): PodContainer {
    return this.pod().containers.at(-1)!;
  }

  get webPods(): string[] {
    const names = Array.from(this.cluster.recorded.pods.values(), ({ metadata }) => metadata.name);
    return names.filter((name) => name.startsWith("web-"));
  }
}

it("lists containers in order, with their usage, ports and volumes", () => {
  const world = new World();
  const volumeMounts = [{ name: "data", mountPath: "/data" }];
  world.create({
    initContainers: [
      { ...shell("setup", "true"), volumeMounts },
      { name: "agent", image: "quay.io/acme/agent:1", restartPolicy: "Always" },
    ],
    containers: [{ ...WEB, volumeMounts, resources: { limits: { memory: "64Mi" } } }],
    volumes: [{ name: "data", emptyDir: {} }],
  });
  expect(world.pod().containers).toMatchObject([
    { role: "init", actual: { exit: { cause: "completed" } }, memory: { used: undefined } },
    { role: "sidecar", actual: { kind: "running" }, figures: "assumed" },
    {
      role: "container",
      ports: [8080],
      figures: "modelled",
      differs: false,
      memory: { limit: 64 * 2 ** 20 },
    },
  ]);
  expect(world.app.memory.used).toBe(world.cluster.containerProcesses("default", "p", "app")[0]?.memoryBytes);
  expect(world.pod().volumes).toMatchObject([
    { type: "emptyDir", automatic: false, mounts: [{ container: "setup" }, { container: "app" }] },
    { automatic: true },
  ]);
});

it("records a hang and its liveness restart, identically for a past time and in a replay", () => {
  const world = new World();
  const httpGet = { port: 8080 };
  const container = { ...WEB, readinessProbe: { httpGet, periodSeconds: 2 }, livenessProbe: { httpGet } };
  world.create({ containers: [container] }, { labels: { app: "web" } });
  world.do({ type: "crash-container", namespace: "default", pod: "p", hangs: true });
  world.until("two failures", () => world.app.probes[1]?.failures === 2);
  const hung = world.pod();
  expect(world.app).toMatchObject({
    actual: { kind: "hung" },
    reported: { state: "running" },
    differs: true,
  });
  world.run(60 * SECOND);
  expect(kinds(world.app)).toEqual(["running", "hung", "stopping", "running"]);
  expect(world.app).toMatchObject({ restarts: 1, exits: [{ code: 137, cause: "liveness" }] });
  expect(world.pod().services).toMatchObject([
    { name: "web", spans: [{ to: expect.any(Number) }, { to: undefined }] },
  ]);
  expect(world.pod({ at: hung.time })).toEqual(hung);
  const { history } = world.cluster;
  expect(podDetailOf(Cluster.replay(history, world.now, { rounds: true }), hung)).toEqual(world.pod());
  expect(Cluster.replay(history, world.now).hash()).toBe(world.cluster.hash());
});

it("shows preStop, SIGTERM, SIGKILL and a finalizer, also after the pod is gone", () => {
  const world = new World();
  const container = { ...shell("app", "exec sleep 999"), lifecycle: { preStop: { sleep: { seconds: 5 } } } };
  world.create({ containers: [container] }, { finalizers: ["example.com/hold"] });
  world.delete("p");
  world.run(40 * SECOND);
  expect(world.pod()).toMatchObject({ goneAt: undefined, deletion: { finalizers: [{ to: undefined }] } });
  world.patch(`${PODS}/p`, { metadata: { finalizers: null } });
  const { deletion, goneAt = -1 } = world.pod();
  expect(deletion).toMatchObject({
    graceEndsAt: deletion!.requestedAt + 30 * SECOND,
    finalizers: [{ to: goneAt }],
  });
  expect(world.app.spans.slice(-2)).toMatchObject([
    { kind: "pre-stop" },
    { cause: "deletion", killed: true },
  ]);
});

it("predicts the retry of a failed pull, and ends the back-off on deletion", () => {
  const world = new World();
  world.create({ containers: [{ name: "app", image: "absent.invalid/nothing:1" }] });
  world.until("back-off", () => world.app.actual.kind === "back-off");
  const { actual, spans } = world.app;
  world.run(90 * SECOND);
  const retry = world.app.spans[spans.length]!;
  expect(retry).toMatchObject({ kind: "pull", failed: true });
  expect(actual).toEqual({
    kind: "back-off",
    of: "pull",
    until: expect.toSatisfy((until: number) => Math.abs(retry.from - until) < SECOND),
  });
  world.delete("p");
  world.run(5 * SECOND);
  expect(world.app.actual.kind).toBe("not-started");
});

it("shows a power loss before the API does, with the exit code that the API reports later", () => {
  const world = new World();
  world.create({ containers: [shell("failing", "exit 1"), WEB] });
  world.do({ type: "power-off", host: "worker-1" });
  expect(world.pod().containers).toMatchObject([
    { actual: { exit: { cause: "crash" } } },
    { actual: { exit: { cause: "power-loss" } }, differs: true },
  ]);
  world.do({ type: "power-on", host: "worker-1" });
  world.run(60 * SECOND);
  const { code: exitCode, reason } = world.app.exits[0]!;
  const status = world.cluster.recorded.pods
    .get("default/p")
    ?.status.containerStatuses?.find(({ name }) => name === "app");
  expect(status?.lastState?.terminated).toMatchObject({ exitCode, reason });
});

it("offers a replacement after a deletion or a rollout, and none after scaling down", () => {
  const world = new World();
  const replacements = (names: string[]): unknown[] =>
    names.map((name) => world.pod({ name }).replacement?.name);
  const deleted = world.webPods;
  world.request({ method: "DELETE", path: PODS });
  world.run(40 * SECOND);
  const scaledDown = world.webPods;
  expect(new Set(replacements(deleted))).toEqual(new Set(scaledDown));
  for (const replicas of [0, 1]) {
    world.scale("web", replicas);
    world.run(40 * SECOND);
  }
  const outdated = world.webPods;
  world.patch(`${APPS}/deployments/web`, { spec: { template: { metadata: { labels: { version: "2" } } } } });
  world.run(60 * SECOND);
  expect(replacements(scaledDown)).toEqual([undefined, undefined, undefined]);
  expect(replacements(outdated)).toEqual(world.webPods);
});

it("distinguishes StatefulSet pods that have the same name", () => {
  const world = new World();
  const labels = { app: "db" };
  const template = { metadata: { labels }, spec: { containers: [WEB] } };
  world.post(`${APPS}/statefulsets`, {
    metadata: { name: "db" },
    spec: { selector: { matchLabels: labels }, template },
  });
  world.run(10 * SECOND);
  const { name, uid } = world.pod({ name: "db-0" });
  world.delete(name);
  world.run(40 * SECOND);
  expect(world.pod({ name, uid })).toMatchObject({
    goneAt: expect.any(Number),
    replacement: { uid: world.pod({ name }).uid },
  });
  expect(world.pod({ name }).goneAt).toBeUndefined();
});

it("describes a pod without a node, and a static pod before and after it has a mirror pod", () => {
  const world = new World();
  world.create({ containers: [WEB], nodeSelector: { a: "b" } });
  expect(world.pod()).toMatchObject({
    scheduledAt: undefined,
    unschedulable: expect.stringContaining("0/2 nodes"),
  });
  const etcd = world.pod({ namespace: "kube-system", name: "etcd-master-1" });
  expect(etcd).toMatchObject({
    isStatic: true,
    containers: [{ reported: { state: "running" }, differs: false }],
  });
  const at = etcd.containers[0]?.spans.at(-1)?.from;
  expect(world.pod({ ...etcd, at }).containers).toMatchObject([
    { actual: { kind: "running" }, reported: undefined },
  ]);
});

it("reports why the kubelet rejected a pod", () => {
  const world = new World();
  world.create({ nodeName: "worker-1", containers: [{ ...WEB, resources: { requests: { cpu: "999" } } }] });
  expect(world.pod()).toMatchObject({ status: "OutOfcpu", failure: expect.stringContaining("cpu") });
});

it("reports a volume that cannot be mounted", () => {
  const world = new World();
  world.create({
    containers: [{ ...WEB, volumeMounts: [{ name: "key", mountPath: "/key" }] }],
    volumes: [{ name: "key", secret: { secretName: "missing" } }],
  });
  expect(world.pod()).toMatchObject({ setupError: expect.stringContaining('secret "missing" not found') });
});

it("limits log sizes and retained deleted pods, and reports when the records begin", () => {
  const world = new World();
  const probe = (port: number): object => ({ tcpSocket: { port }, periodSeconds: 1, initialDelaySeconds: 5 });
  world.create({ containers: [{ ...WEB, readinessProbe: probe(1), livenessProbe: probe(8080) }] });
  world.run(MAX_LOG_ENTRIES * SECOND);
  const [failing, passing] = world.app.probes;
  expect(failing).toMatchObject({
    results: { length: MAX_LOG_ENTRIES },
    recordsFrom: failing?.results[0]?.at,
  });
  expect(passing?.results.length).toBeGreaterThan(MAX_LOG_ENTRIES);
  for (let i = 0; i <= MAX_GONE_PODS; i++) {
    world.patch(`${PODS}/p`, { metadata: { labels: { i: String(i) } } });
    world.post(PODS, { metadata: { name: `p${i}` }, spec: { containers: [WEB], schedulerName: "none" } });
    world.delete(`p${i}`);
  }
  expect(world.pod().recordsFrom).toBeGreaterThan(world.pod().createdAt);
  expect([world.pod({ name: "p0" }), world.pod({ name: "p1" }).name]).toEqual([undefined, "p1"]);
});

it("reflects a direct deletion in etcd and a restored backup", () => {
  const world = new World();
  const type = (line: string): boolean => new PageTerminal(world.cluster, "test").type(line).finish(30);
  const [name = ""] = world.webPods;
  type(`source etcd.env; etcdctl snapshot save snap.db; etcdctl del /registry/pods/default/${name}`);
  world.create({ containers: [WEB] });
  expect(world.pod({ name }).goneAt).toBeDefined();
  type("scp snap.db master-1:; ssh master-1 etcdutl snapshot restore snap.db --data-dir /var/lib/etcd-2");
  type(`ssh master-1 'sed -i "s#path: /var/lib/etcd#&-2#" /etc/kubernetes/manifests/etcd.yaml'`);
  world.run(60 * SECOND);
  expect([world.pod({ name }).goneAt, world.pod().goneAt]).toEqual([undefined, expect.any(Number)]);
});

it("plots memory up to the limit, down to zero at the kill, and no further than the queried time", () => {
  const world = new World();
  const limit = 64 * 2 ** 20;
  world.create({ containers: [{ ...WEB, resources: { limits: { memory: "64Mi" } } }] });
  world.do({ type: "leak-memory", namespace: "default", pod: "p" });
  world.run(2.5 * SECOND);
  const { time, containers } = world.pod();
  world.run(15 * SECOND);
  const { memoryCurve, exits } = world.app;
  const atKill = memoryCurve.filter(({ at }) => at === exits[0]!.at).map(({ value }) => value);
  expect(atKill[0]).toBeGreaterThan(limit);
  expect(atKill.at(-1)).toBe(0);
  expect(memoryCurve.at(-1)!.value).toBeLessThan(limit / 2);
  expect(world.pod({ at: time }).containers[0]!.memoryCurve).toEqual(containers[0]!.memoryCurve);
});

it("lists a container's calls to another one of its pod, from the first call on", () => {
  const world = new World();
  const script = "sleep 15; while sleep 1; do wget -qO- localhost:8080; wget -qO- localhost:9; done";
  world.create({ containers: [WEB, shell("monitor", script)] });
  expect(world.pod().containers.map(({ calls }) => calls)).toEqual([
    [],
    [{ to: "app", address: "localhost:8080", isOk: true }],
  ]);
  expect(world.pod({ at: world.pod().createdAt + 12 * SECOND }).containers[1]!.calls).toEqual([]);
});

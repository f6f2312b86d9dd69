/** The picture of the masters, compared with the members of real clusters. */
import { expect, it } from "vitest";
import { memberOf } from "../../../cluster/components/member-of";
import { SECOND } from "../../../machine/kernel/time";
import { mastersOf } from "../../../scene/masters/masters";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { writeAt } from "../views/inside/etcd/stations";
import { isOnDisk, mastersModel, type Focus, type MastersModel } from "../views/shared/masters/model";

function start(count: number) {
  const world = new ClusterHarness({ masters: count, workers: 1, traffic: 0 }, { rounds: true });
  const builder = new SceneBuilder(world.cluster);
  const model = (focus?: Focus): MastersModel => {
    const { hosts, links, health } = builder.snapshot();
    const masters = Object.values(hosts).filter(({ kind }) => kind === "master");
    return mastersModel(mastersOf(world.cluster), { masters, links: Object.values(links), health }, focus);
  };
  const withRole = (role: string): string[] =>
    model().members.flatMap((one) => (one.role === role ? one.host.id : []));
  const type = (line: string, seconds = 1): void => {
    world.do({ type: "shell", id: line, session: line, line, width: 80 });
    world.run(seconds * SECOND);
  };
  const live = (host: string) => memberOf(world.cluster.kernel.network.host(host));
  const drawn = (host: string) => model().members.find((one) => one.host.id === host)!;
  return { world, model, withRole, type, live, drawn };
}

const scale = (replicas: number): string => `kubectl scale deployment web --replicas=${replicas}`;

it.each([
  [1, 1],
  [3, 2],
  [7, 4],
])("with %i masters, ticks each disk as it stores a write, and needs %i", (count, need) => {
  const { world, model, type, live, withRole } = start(count);
  type(scale(2), 0);
  const views = [];
  for (
    let step = 0;
    step < 400 && !views.at(-1)?.write?.copies.every((replica) => replica === "applied");
    step++
  ) {
    world.run(500);
    const view = mastersOf(world.cluster);
    const { index = Infinity, copies } = view.write ?? {};
    for (const [at, host] of view.hosts.entries()) {
      const { durable, applied } = live(host)!;
      expect(isOnDisk(copies?.[at])).toBe(Math.max(durable, applied) >= index);
    }
    views.push(view);
  }
  world.run(SECOND);
  expect(views.map(({ time }) => mastersOf(world.cluster, time).write)).toEqual(
    views.map(({ write }) => write),
  );
  const { meter, members, transfers, write } = model();
  expect(meter).toEqual({ counts: "replicas", have: count, total: count, need, result: "accepted" });
  expect(members.map(({ value }) => value)).toEqual(Array(count).fill("2"));
  expect(transfers.flatMap(({ kind, to }) => (kind === "append" ? to : [])).toSorted()).toEqual(
    withRole("follower"),
  );
  const hosts = members.map(({ host }) => host.id);
  expect(writeAt(write!, hosts, "commit").copies.filter(isOnDisk)).toHaveLength(need);
});

it("counts the votes when two of five fail, and too few members when a third does", () => {
  const { world, model, withRole, type, drawn } = start(5);
  const failed = [withRole("leader")[0]!, withRole("follower")[0]!];
  for (const host of failed) world.do({ type: "power-off", host });
  expect(model().meter).toMatchObject({ counts: "members", have: 3, result: "no-leader" });
  world.run(4 * SECOND);
  expect(model().meter).toMatchObject({ counts: "votes", have: 3, need: 3, result: "elected" });
  expect(
    model()
      .transfers.flatMap(({ state, to }) => (state === "lost" ? to : []))
      .toSorted(),
  ).toEqual(failed.toSorted());
  world.run(40 * SECOND);
  type(scale(2));
  expect(model().meter).toMatchObject({ counts: "replicas", have: 3, result: "accepted" });
  expect(drawn(failed[0]!)).toMatchObject({ role: "down", problem: "no-power", value: "3" });

  world.do({ type: "power-off", host: withRole("follower")[0]! });
  world.run(4 * SECOND);
  type(scale(5), 70);
  expect(model().meter).toMatchObject({ counts: "members", have: 2, need: 3 });
  expect(["timed-out", "failed"]).toContain(model().meter.result);
  expect(model().members.map(({ value }) => value)).not.toContain("5");
  type(scale(6), 70);
  expect(model()).toMatchObject({ request: { client: "" }, meter: { result: "timed-out" } });
});

it("keeps a separated member's own value through two writes, until it catches up", () => {
  const { world, model, withRole, type, drawn } = start(3);
  const host = withRole("follower")[0]!;
  world.do({ type: "cut", a: host, b: "*", direction: "both" });
  world.run(40 * SECOND);
  type(scale(2));
  type(scale(1), 3);
  expect(drawn(host)).toMatchObject({ problem: "cut-off", value: "3", replica: "missing" });
  expect(model().cuts).toHaveLength(2);
  world.do({ type: "heal", a: host, b: "*" });
  world.run(3 * SECOND);
  expect(drawn(host)).toMatchObject({ role: "follower", progress: "caught-up", value: "1" });
  expect(model()).toMatchObject({
    cuts: [],
    meter: { have: 3 },
    transfers: [{ to: host, state: "arrived" }],
  });
});

it("lists real keys, hides a Secret's values, and does not count a learner", () => {
  const { world, model, withRole, type, live } = start(1);
  const { keys } = mastersOf(world.cluster);
  expect(keys.filter(({ key }) => live("master-1")!.get(key))).toHaveLength(4);
  type("kubectl create secret generic s --from-literal=a=one");
  type(`kubectl patch secret s -p '{"stringData":{"a":"two"}}'`);
  expect(model().write).toMatchObject({ kind: "Secret", deed: "update", change: undefined });
  world.do({ type: "add-master" });
  world.until(
    "the learner runs",
    () => live("master-1")!.members.length > 1 && live("master-2")?.role === "learner",
  );
  expect(withRole("learner")).toEqual(["master-2"]);
  expect(model().meter).toMatchObject({ have: 1, need: 1, total: 1 });
});

it("does not show the removal of a list's item as a change of another", () => {
  const { model, type } = start(1);
  type("kubectl set env deployment/web A=1 B=2", 20);
  type("kubectl set env deployment/web A-");
  expect(model().write).toMatchObject({ kind: "Deployment", change: undefined });
});

it("draws a frozen member as down, and says why", () => {
  const { world, drawn } = start(3);
  world.do({ type: "fault", fault: "machine-frozen", target: "master-3", on: true });
  world.run(SECOND);
  expect(drawn("master-3")).toMatchObject({ role: "down", problem: "frozen" });
});

it("does not count the copy of a member that has been removed", () => {
  const { model, withRole, type, live } = start(3);
  const host = withRole("follower")[0]!;
  type(scale(2));
  type(`source etcd.env; etcdctl member remove ${live(host)!.id.toString(16)}`, 10);
  expect(model({ isOnWrite: true }).meter).toMatchObject({ counts: "replicas", have: 2, total: 2 });
});

it("shows no copy on a wiped member, also in the past once it has the entry again", () => {
  const { world, withRole, type, live } = start(3);
  const host = withRole("follower")[0]!;
  const { id } = live(host)!;
  type(scale(2));
  const before = mastersOf(world.cluster);
  const peer = `--peer-urls=https://${world.cluster.kernel.network.host(host).ip}:2380`;
  type(`source etcd.env; etcdctl member remove ${id.toString(16)}`, 10);
  type(`source etcd.env; etcdctl member add ${host} ${peer}`, 2);
  const join = "s/- --data-dir=.*/&\\n    - --initial-cluster-state=existing/";
  type(`ssh ${host} "rm -r /var/lib/etcd; sed -i '${join}' /etc/kubernetes/manifests/etcd.yaml"`, 0);
  world.until("the new member runs", () => (live(host)?.id ?? id) !== id);
  const wiped = mastersOf(world.cluster);
  world.run(10 * SECOND);
  const copyAt = (time?: number) => mastersOf(world.cluster, time).write?.copies[before.hosts.indexOf(host)];
  expect([before.time, wiped.time, undefined].map(copyAt)).toEqual(["applied", "missing", "applied"]);
});

it("does not say that followers catch up with a write that a restore has discarded", () => {
  const { world, model, type } = start(3);
  const urlOf = (name: string): string => `https://${world.cluster.kernel.network.host(name).ip}:2380`;
  const { hosts } = mastersOf(world.cluster);
  const onEach = (lineOf: (host: string) => string, seconds: number): void =>
    type(hosts.map((host) => `ssh ${host} '${lineOf(host)}'`).join("; "), seconds);
  const copy = hosts.map((host) => `scp a.db ${host}:`).join("; ");
  type(`source etcd.env; ETCDCTL_ENDPOINTS=10.0.0.11:2379 etcdctl snapshot save a.db; ${copy}`, 5);
  type(scale(2));
  onEach(() => "mv /etc/kubernetes/manifests/etcd.yaml .", 30);
  const cluster = hosts.map((host) => `${host}=${urlOf(host)}`).join();
  onEach(
    (host) =>
      `rm -r /var/lib/etcd; etcdutl snapshot restore a.db --name ${host} --initial-cluster ${cluster} ` +
      `--initial-advertise-peer-urls ${urlOf(host)} --data-dir /var/lib/etcd`,
    10,
  );
  onEach(() => "mv etcd.yaml /etc/kubernetes/manifests/", 40);
  const { members, meter } = model();
  expect(meter).toMatchObject({ have: 3, result: "quorum" });
  expect(members.map(({ replica, progress }) => [replica, progress])).toEqual(
    hosts.map(() => ["missing", undefined]),
  );
});

it("says that a write has failed as soon as the load balancer resets its connection", () => {
  const { world, model } = start(3);
  for (const host of ["master-2", "master-3"]) world.do({ type: "power-off", host });
  world.run(5 * SECOND);
  const path = "/apis/apps/v1/namespaces/default/deployments/web/scale";
  const headers = { "content-type": "application/merge-patch+json" };
  let status: number | undefined;
  world.cluster.onResponse("scale", (response) => (status = response.status));
  world.do({
    type: "http",
    id: "scale",
    request: { method: "PATCH", path, headers, body: { spec: { replicas: 4 } } },
  });
  world.run(SECOND);
  const waitedAt = world.now;
  world.until("the client has a result", () => status !== undefined);
  expect([status, model().request?.state]).toEqual([0, "failed"]);
  expect(mastersOf(world.cluster, waitedAt).attempt?.state).toBe("pending");
});

it("says that a typed write has failed as soon as its API server crashes", () => {
  const { world, model, type } = start(3);
  for (const host of ["master-2", "master-3"]) world.do({ type: "power-off", host });
  world.run(20 * SECOND);
  type(scale(4));
  const waitedAt = world.now;
  expect(model().request).toMatchObject({ server: "master-1", state: "pending" });
  world.run(SECOND);
  world.do({ type: "crash-process", host: "master-1", process: "kube-apiserver" });
  world.run(SECOND);
  expect(mastersOf(world.cluster).attempt?.state).toBe("failed");
  expect(mastersOf(world.cluster, waitedAt).attempt?.state).toBe("pending");
});

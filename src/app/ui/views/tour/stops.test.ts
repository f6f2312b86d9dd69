import { expect, it } from "vitest";
import "../../../../engine/lazy/whole";
import { lookInside } from "../../../../scene/inside/inside";
import type { UserAction } from "../../../../scene/narration/user-actions";
import { SECOND } from "../../../../machine/kernel/time";
import { ClusterHarness } from "../../../../testing/harness/cluster-harness";
import { stopsOf, type Stop } from "./stops";

const newWorld = (): ClusterHarness => new ClusterHarness({}, { rounds: true });

function stopsAfter(world: ClusterHarness, action: UserAction, seconds: number): Stop[] {
  const at = world.now;
  world.run(seconds * SECOND);
  const view = lookInside(world.cluster, { component: "kube-apiserver", withTrail: true })!;
  return stopsOf({ at, deed: action, done: 0 }, view);
}

function tourOf(line: string, seconds = 15): Stop[] {
  const world = newWorld();
  world.do({ type: "shell", id: "a", session: "a", line, width: 80 });
  return stopsAfter(world, { key: "typed", values: { line } }, seconds);
}

const names = (stops: readonly Stop[]): string => stops.map(({ name }) => name).join(", ");

it.each([
  [4, "1 pod too few, and creates 1", /^Pod web-\w+$/],
  [40, "37 pods too few, and creates 37", /, 36 more$/],
  [1, "2 pods too many, and deletes 2", /, 1 more$/],
  [0, "3 pods too many, and deletes 3", /, 2 more$/],
])("shows scaling to %i replicas in at most nine stops", (replicas, sentence, written) => {
  const stops = tourOf(`kubectl scale deployment web --replicas=${replicas}`);
  expect(stops.length).toBeLessThanOrEqual(9);
  expect(names(stops)).toMatch(/^You, API server, etcd, Deployment, ReplicaSet, .*kubelet/);
  expect(stops[4]?.caption.sentence).toContain(sentence);
  expect(stops[4]?.rows.map(({ value }) => value)).toEqual([
    `${replicas}`,
    "3",
    expect.stringMatching(written),
  ]);
});

it.each([
  "kubectl delete pod $(kubectl get pods -o jsonpath='{.items[0].metadata.name}')",
  "kubectl set image deployment/web web=kubarium/web:2.0",
])("the tour of `%s` includes the start of a new pod", (line) => {
  const stops = tourOf(line);
  expect(stops.length).toBeLessThanOrEqual(12);
  expect(stops.map(({ caption }) => caption.subject)).toContainEqual(expect.stringMatching(/^start web-/));
});

it.each([
  ["kubectl run Bad_Name --image=nginx", "API server"],
  ["kubectl set resources deployment web --requests=cpu=90 --limits=cpu=90", "scheduler"],
  ["kubectl set image deployment/web '*=web:nope'", "kubelet"],
])("the tour of `%s` ends at the component that fails", (line, name) => {
  expect(tourOf(line).at(-1)).toMatchObject({ name, state: "failed" });
});

it("limits the tour to nine stops when scaling involves volumes, a quota and a disruption budget", () => {
  const world = newWorld();
  const manifest = `{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 0,
    selector: {matchLabels: {set: db}}, volumeClaimTemplates: [{metadata: {name: data},
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}],
    template: {metadata: {labels: {app: web, set: db}}, spec: {containers: [{name: db, image: "kubarium/web:1.0",
    volumeMounts: [{name: data, mountPath: /data}]}]}}}}`;
  const setup = `echo '---\n${manifest}' | kubectl apply -f -; kubectl create quota all --hard=pods=9
    kubectl create pdb db --selector=set=db --min-available=1`;
  world.do({ type: "shell", id: "a", session: "a", line: setup, width: 80 });
  world.run(5 * SECOND);
  const line = "kubectl scale statefulset db --replicas=1";
  world.do({ type: "shell", id: "b", session: "a", line, width: 80 });
  const stops = stopsAfter(world, { key: "typed", values: { line } }, 40);
  expect(stops).toHaveLength(9);
  expect(names(stops)).toMatch(/StatefulSet, .*scheduler, .*kubelet, .*kube-proxy$/i);
});

it("keeps the map before the new pod's creation until the ReplicaSet's stop", () => {
  const world = newWorld();
  const line = "kubectl scale deployment web --replicas=4";
  world.do({ type: "shell", id: "a", session: "a", line, width: 80 });
  const stops = stopsAfter(world, { key: "typed", values: { line } }, 1);
  const created = world.cluster.kernel.trace
    .factsAfter(0)
    .findLast((fact) => fact.kind === "object" && fact.subject.startsWith("pods/") && !fact.data.prev);
  const hidden = stops.filter(({ maxTime = Infinity }) => maxTime < (created?.at ?? 0));
  expect(names(hidden)).toBe("You, API server, etcd, Deployment");
});

it("shows an unfinished round as running, with its current status", () => {
  const last = tourOf("kubectl scale deployment web --replicas=4", 0.5).at(-1);
  expect(last).toMatchObject({ name: "kubelet", state: "running" });
  expect(last?.rows.at(-1)).toEqual({ label: "reports", value: "ContainerCreating" });
});

it("starts the tour of a power-off at the affected machine, and omits incidental writes", () => {
  const world = newWorld();
  world.do({ type: "power-off", host: "worker-2" });
  const stops = stopsAfter(world, { key: "power-off", values: { host: "worker-2" } }, 380);
  expect(stops[0]?.about).toEqual(["worker-2"]);
  expect(names(stops)).toMatch(/^You, Node, .*taint-eviction, ReplicaSet, scheduler, kubelet/);
  expect(names(stops)).not.toMatch(/etcd|API server/);
});

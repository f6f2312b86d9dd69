import { expect, it } from "vitest";
import { FAULT_VARIABLES } from "../../shared/contracts/controller";
import { controllerManifests } from "../../shared/kubernetes/controller-manifests";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { inspect } from "../inspection/inspect";
import { loopsOf } from "../loops/loops";
import { objectsOf } from "../objects/objects";
import { SceneBuilder } from "../scene-builder";
import { controllerStatusOf } from "./custom-status";
import { lookInside } from "./inside";
import type { InsideQuery } from "./types";

const schema = { openAPIV3Schema: { type: "object" } };
const definition = (kind: string, plural: string, scope: string) => ({
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: `${plural}.example.com` },
  spec: {
    group: "example.com",
    scope,
    names: { kind, plural },
    versions: [{ name: "v1", served: true, storage: true, schema }],
  },
});
const custom = (kind: string) => ({ apiVersion: "example.com/v1", kind, metadata: { name: "blog" } });

/** The body starts on line 5. */
const sourceOf = (body: string) => `export const watch = { for: "Site", owns: ["Pod"] };
  export async function reconcile({ name }, k8s) { const site = await k8s.get("Site", name);
  const pods = await k8s.list("Pod", { owner: site }), ownerReferences = [k8s.ownerRef(site)];
  const spec = { schedulerName: "mine", containers: [{ name: "web", image: "kubarium/web:1" }] };
  ${body} }`;
const CREATE =
  'if (!pods.length) await k8s.create({ kind: "Pod", metadata: { name, ownerReferences }, spec });';

function start(body: string, options: Parameters<typeof controllerManifests>[1] = {}) {
  const harness = new ClusterHarness(
    { masters: 1, workers: 1, cloud: false, workload: "none" },
    { rounds: true },
  );
  const { cluster } = harness;
  const builder = new SceneBuilder(cluster);
  const apply = (...items: object[]) => {
    const line = `echo '${JSON.stringify({ apiVersion: "v1", kind: "List", items })}' | kubectl apply -f -`;
    harness.do({ type: "shell", id: `line-${harness.now}`, session: "tab", line, width: 80 });
    harness.run(15 * SECOND);
  };
  const look = (query: Partial<InsideQuery> = {}) => {
    const view = lookInside(cluster, { component: "my-controller", ...query });
    if (view?.picture.kind !== "custom") throw new Error("not the user's controller");
    return { ...view, ...view.picture };
  };
  expect(look().status?.state).toBe("absent");
  apply(definition("Site", "sites", "Namespaced"), ...controllerManifests(sourceOf(body), options));
  apply(custom("Site"));
  return { cluster, apply, look, scene: builder.snapshot() };
}

it("shows each call with its line, from a caption and on the trail, and keeps the rounds of replaced code", () => {
  const { cluster, look, apply, scene } = start(CREATE);
  const { reconcile, round } = look();
  const loop = loopsOf(cluster, { workload: "" }).loops.at(-1);
  expect(loop).toMatchObject({ id: "custom/my-controller", state: "settled" });
  expect(loop).not.toHaveProperty("desired");
  expect(reconcile).toMatchObject({
    change: { kind: "Site", type: "added" },
    outcome: "returned",
    calls: [
      { line: 2, result: { count: 1 } },
      { line: 3, result: { count: 0 } },
      { line: 5, name: "blog", result: { type: "written" } },
    ],
  });
  expect(look({ at: round!.at }).reconcile?.calls[2]?.result.type).toBe("pending");
  const { id: fact, at } = scene.captions.findLast(({ key }) => key === "pods-created")!;
  expect(look({ component: "kube-apiserver", behind: { fact, at } }).round).toEqual(round);
  const { trail } = lookInside(cluster, { component: "etcd", withTrail: true })!;
  expect(trail.map(({ component }) => component)).toEqual(["kube-apiserver", "etcd", "my-controller"]);
  expect(scene.health.podsWanted - scene.health.podsReady).toBe(1);

  apply(...controllerManifests(sourceOf("return { requeueAfter: 2 };")));
  expect(look().reconcile).toMatchObject({ isInitial: true, requeueAfter: 2 * SECOND });
  expect(look({ round: look().rounds.at(-1)?.id }).reconcile?.isInitial).toBe(false);
  expect(look({ round: round?.id }).reconcile).toEqual({ ...reconcile, earlier: "code" });

  apply(...controllerManifests(sourceOf("if (")));
  expect(look().reconcile).toBeUndefined();
  expect(controllerStatusOf(cluster)).toMatchObject({
    state: "crashed",
    problem: { type: "syntax", line: 5 },
  });
});

it("groups a loop's calls, and shows a throw with its retry", () => {
  const { reconcile, backoff } = start(
    'for (let i = 0; i < 50; i++) await k8s.get("Pod", "p" + i); site.a.b;',
  ).look();
  expect(reconcile?.calls.map(({ count }) => count)).toEqual([1, 1, 1, 1, 48]);
  expect(reconcile).toMatchObject({ outcome: "threw", retries: 0, retryAfter: 5000, problem: { line: 5 } });
  expect(backoff).toMatchObject([{ name: "blog" }]);
});

it("follows the newest write of a controller that keeps writing, unless a round is requested", () => {
  const { look } = start(`if (pods.length < 20)
    await k8s.create({ kind: "Pod", metadata: { name: name + pods.length, ownerReferences }, spec });`);
  const { reconcile, followsNewest, rounds } = look();
  expect([followsNewest, reconcile?.calls[1]?.result]).toEqual([true, { type: "read", count: 19 }]);
  expect(look({ round: rounds[0]?.id })).toMatchObject({
    followsNewest: false,
    round: { id: rounds[0]?.id },
  });
});

it("still reports an endless loop after the container has restarted", () => {
  const { status } = start(`${CREATE} while (!pods.length);`).look();
  expect(status).toMatchObject({ state: "running", problem: { type: "work-limit" } });
});

it("selects the write before an injected crash by its time", () => {
  const { look } = start(CREATE, { env: { [FAULT_VARIABLES.crashAfterWrite]: "1" } });
  const { reconcile } = look({ call: { at: look().rounds[0]!.at } });
  expect(reconcile).toMatchObject({ outcome: "killed", earlier: "attempt", focus: 2 });
  expect(reconcile?.calls[2]?.fault).toBe("crash");
});

it("shows the round of the selected one of two replicas", () => {
  const { look, scene } = start(CREATE, { replicas: 2 });
  const pods = Object.values(scene.pods).filter(({ name }) => name.startsWith("my-controller"));
  const outcomes = pods.map(({ name }) => look({ detail: `default/${name}` }).reconcile?.outcome);
  expect(new Set(outcomes)).toEqual(new Set(["returned", "threw"]));
});

it("attributes writes to the controller in captions, Why and the object graph", () => {
  const { cluster, scene, apply } = start(`if (globalThis.done) return; globalThis.done = true; ${CREATE}
    await k8s.create({ kind: "ConfigMap", metadata: { name, ownerReferences } });
    await k8s.bind({ kind: "Pod", metadata: { name } }, "worker-1");
    for (const name of ["bare", "brief"])
      await k8s.create({ kind: "Pod", metadata: { name }, spec: { ...spec, nodeName: "worker-1" } });
    await k8s.delete({ kind: "Pod", metadata: { name: "brief" } });`);
  const keys = scene.captions.flatMap(({ key, values }) => ("byController" in values ? key : []));
  expect([...new Set(keys)]).toEqual(["pods-created", "objects-written", "pods-bound", "pods-deleted"]);
  expect(scene.captions.map(({ values }) => values)).toContainEqual({
    kind: "Site",
    names: ["blog"],
    change: "created",
  });
  const why = (name: string) =>
    inspect(cluster, { kind: "pod", uid: cluster.recorded.pods.get(`default/${name}`)!.metadata.uid }).why
      .reasons[0]?.key;
  expect([why("blog"), why("bare")]).toEqual(["custom-owner", "by-controller"]);

  apply(definition("Zone", "zones", "Cluster"));
  apply(custom("Zone"));
  const cards = objectsOf(cluster, {})!.cards.filter(({ name }) => name === "blog");
  expect(new Set(cards.map(({ kind }) => kind))).toEqual(new Set(["Site", "Pod", "ConfigMap", "Zone"]));
  expect(inspect(cluster, { kind: "object", id: "zones.example.com/blog" }).why.reasons).toMatchObject([
    { key: "unowned" },
  ]);
});

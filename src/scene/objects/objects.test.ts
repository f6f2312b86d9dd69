import { describe, expect, it } from "vitest";
import { at } from "../../shared/data/record";
import type { Twin } from "../../shared/contracts/twin";
import type { ApiObject } from "../../kubernetes/api/types";
import { StoredValue } from "../../kubernetes/apiserver/storage/stored-value";
import { Cluster } from "../../cluster/cluster";
import { twinConfig } from "../../cluster/twin/twin-config";
import { registerTwin } from "../../cluster/twin/twins";
import { Rng } from "../../machine/kernel/rng";
import { SECOND } from "../../machine/kernel/time";
import { Operator } from "../../testing/harness/operator";
import { performRandomAction } from "../../testing/harness/swarm/actions";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { itSampled } from "../../testing/harness/soak";
import { updateArchive } from "../inspection/archive";
import { inspect } from "../inspection/inspect";
import { graphOf } from "./graph";
import { objectsOf } from "./objects";
import { storedAt } from "./stored";
import type { ObjectEdge, ObjectsQuery, ObjectsView } from "./types";

function viewOf(world: ClusterHarness, query: ObjectsQuery = {}): ObjectsView {
  const view = objectsOf(world.cluster, query);
  if (view === null) throw new Error("no view");
  return view;
}

function after(...lines: readonly string[]): ClusterHarness {
  const world = new ClusterHarness({ masters: 1, workers: 2, traffic: 0 });
  type(world, ...lines);
  return world;
}

function type(world: ClusterHarness, ...lines: readonly string[]): void {
  const operator = new Operator(world);
  for (const line of lines) expect(operator.type(line).code, line).toBe(0);
  world.run(5 * SECOND);
}

const apply = (object: object): string => `echo '${JSON.stringify(object)}' | kubectl apply -f -`;

/** Lists the distinct kinds of edge, such as `Deployment owns ReplicaSet`. */
function shapeOf({ cards, edges }: ObjectsView): string[] {
  const kindOf = (id: string): string | undefined => {
    const card = cards.find((one) => one.id === id);
    return card?.folded?.as ?? card?.kind;
  };
  return [...new Set(edges.map(({ from, to, type }) => `${kindOf(from)} ${type} ${kindOf(to)}`))];
}

const pairs = (edges: readonly ObjectEdge[], wanted: string): Set<string> =>
  new Set(edges.flatMap(({ from, to, type }) => (type === wanted ? `${from} ${to}` : [])));

function expectAsInEtcd(world: ClusterHarness, namespace: string): void {
  const { nodes, edges } = graphOf(storedAt(world.cluster) ?? new Map(), namespace);
  const objects = world.cluster.recorded
    .entries()
    .flatMap(({ value }): ApiObject[] => (value instanceof StoredValue ? [value.object] : []))
    .filter(({ metadata }) => metadata.namespace === namespace);
  const owners = objects.flatMap(({ metadata }) =>
    (metadata.ownerReferences ?? []).map(({ uid }) => `${uid} ${metadata.uid}`),
  );
  const paths: Record<string, string> = {
    Service: "spec.selector",
    PodDisruptionBudget: "spec.selector.matchLabels",
    NetworkPolicy: "spec.podSelector.matchLabels",
  };
  const selections = objects.flatMap((object) => {
    const labels = at(object, paths[object.kind] ?? "none") ?? (object.kind === "NetworkPolicy" && {});
    if (!labels) return [];
    return objects
      .filter(
        ({ kind, metadata }) =>
          kind === "Pod" && Object.entries(labels).every(([k, v]) => metadata.labels?.[k] === v),
      )
      .map(({ metadata }) => `${object.metadata.uid} ${metadata.uid}`);
  });
  expect(pairs(edges, "owns")).toEqual(new Set(owners));
  expect(
    pairs(
      edges.filter(({ to }) => !nodes.get(to)?.missing),
      "selects",
    ),
  ).toEqual(new Set(selections));

  // Folding neither drops nor adds edges.
  const view = viewOf(world, { namespace });
  const cards = new Map(
    view.cards.flatMap((card) => (card.folded?.members ?? [card]).map(({ id }) => [id, card.id])),
  );
  const onCards = (pair: string): string => pair.replaceAll(/\S+/g, (id) => cards.get(id) ?? "not drawn");
  expect(pairs(view.edges, "owns")).toEqual(new Set(owners.map(onCards)));
  const serviceOf = (slice: string): string => view.edges.find(({ to }) => to === slice)?.from ?? "";
  const found = view.edges.map(({ from, to, type }) => `${type === "lists" ? serviceOf(from) : from} ${to}`);
  const ofServices = selections.filter((pair) => nodes.get(pair.split(" ")[0] ?? "")?.kind === "Service");
  expect(found).toEqual(expect.arrayContaining(ofServices.map(onCards)));
}

itSampled([1], [2, 3, 4])("matches the owner references and selectors in etcd, in random run %i", (seed) => {
  expect.hasAssertions();
  const rng = new Rng(seed, "objects");
  const world = new ClusterHarness({ seed, masters: rng.pick([1, 3]), workers: 3, traffic: 0 });
  const lines = [
    "kubectl label pod -l app=web app=stray --overwrite",
    "kubectl delete deployment web --cascade=orphan --wait=false",
    "kubectl delete replicaset --all --wait=false",
    "kubectl set selector service web app=stray",
    "kubectl create pdb web --selector=app=web --min-available=1",
    "kubectl scale deployment web --replicas=11",
    "kubectl rollout restart deployment web",
  ];
  for (let deeds = 0; deeds < 12; deeds++) {
    if (deeds < 4) new Operator(world).type(rng.pick(lines));
    else performRandomAction(world.cluster, rng);
    for (const span of [SECOND / 50, SECOND, 8 * SECOND]) {
      world.cluster.kernel.runUntil(world.now + rng.below(span));
      for (const namespace of ["default", "kube-system"]) expectAsInEtcd(world, namespace);
      // The page queries the time of the frame that it displays.
      const [time, { cards, edges }] = [world.now, viewOf(world)];
      world.cluster.kernel.runUntil(time + (span > SECOND ? rng.below(4 * SECOND) : 0));
      if (span > SECOND) expect(viewOf(world, { at: time })).toMatchObject({ cards, edges });
    }
  }
});

describe("objects", () => {
  it("shows the workload and its Service, and returns null while nothing changes", () => {
    const world = after();
    const view = viewOf(world);
    expect(new Set(shapeOf(view))).toEqual(
      new Set([
        "Deployment owns ReplicaSet",
        "ReplicaSet owns Pod",
        "EndpointSlice lists Pod",
        "Service owns EndpointSlice",
      ]),
    );
    expect(view.cards.filter(({ note }) => note === "yours").map(({ kind }) => kind)).toEqual([
      "Deployment",
      "Service",
    ]);
    expect(objectsOf(world.cluster, { known: view.version })).toBeNull();
    expect(shapeOf(viewOf(world, { selected: "workload:Deployment/default/web" }))).toContain(
      "Pod uses ServiceAccount",
    );
  });

  it("collapses large pod groups and old ReplicaSets, and returns the earlier graph for a past time", () => {
    const world = after();
    const [time, { cards, edges }] = [world.now, viewOf(world)];
    type(
      world,
      "kubectl rollout restart deploy web",
      "kubectl rollout status deploy web",
      "kubectl scale deploy web --replicas=9",
    );
    world.run(35 * SECOND);
    expect(shapeOf(viewOf(world))).toEqual(
      expect.arrayContaining(["Deployment owns pile", "ReplicaSet owns squares"]),
    );
    expect(viewOf(world, { at: time })).toMatchObject({ cards, edges });
  });

  it("reflects direct changes to etcd: a deleted key and a restored backup", () => {
    const world = after("source etcd.env; etcdctl snapshot save snap.db; scp snap.db master-1:");
    const deployments = (time: number): string[] =>
      viewOf(world, { at: time }).cards.flatMap(({ kind, name }) => (kind === "Deployment" ? name : []));
    type(
      world,
      "source etcd.env; etcdctl del /registry/deployments/default/web",
      "kubectl create deploy later --image=nginx",
    );
    expect(deployments(world.now - 1)).toEqual(["later"]);
    type(
      world,
      "ssh master-1 etcdutl snapshot restore snap.db --data-dir /var/lib/etcd-again",
      `ssh master-1 'sed -i "s#path: /var/lib/etcd#&-again#" /etc/kubernetes/manifests/etcd.yaml'`,
    );
    world.run(40 * SECOND);
    updateArchive(world.cluster);
    world.run(5 * SECOND);
    expect(deployments(world.now - 4 * SECOND)).toEqual(["web"]);
  });

  it("includes a twin's initial objects when queried for an earlier time", () => {
    const objects = [...(storedAt(after().cluster)?.values() ?? [])].filter(({ kind }) => kind !== "Lease");
    const machines = ["master-1", "worker-1", "worker-2"].map((name, i) => ({
      name,
      role: i ? "worker" : "master",
    }));
    const twin: Twin = JSON.parse(
      JSON.stringify({ name: "shop", machines, objects, deeds: [], guesses: [] }),
    );
    const hash = registerTwin(twin);
    const cluster = new Cluster(twinConfig(twin, hash.ok ? hash.value : hash.error));
    cluster.boot();
    const [time, view] = [cluster.kernel.now, objectsOf(cluster, {})];
    cluster.kernel.runUntil(time + 5 * SECOND);
    expect(view?.cards).toHaveLength(7);
    expect(objectsOf(cluster, { at: time })?.cards).toEqual(view?.cards);
  });

  it("reports why a reference is dangling", () => {
    const env = [{ name: "A", valueFrom: { secretKeyRef: { name: "login", key: "pasword" } } }];
    const envFrom = [
      { configMapRef: { name: "settings" } },
      { configMapRef: { name: "extra", optional: true } },
    ];
    const volumes = [{ name: "a", persistentVolumeClaim: { claimName: "data" } }];
    const spec = { containers: [{ name: "a", image: "nginx", env, envFrom }], volumes };
    const world = after(
      "kubectl set selector service web app=wbe",
      "kubectl create ingress shop --rule=/a=web:81 --rule=/b=cart:80",
      "kubectl create secret generic login --from-literal=password=a",
      apply({ apiVersion: "v1", kind: "Pod", metadata: { name: "a" }, spec }),
      "kubectl create deployment old --image=nginx --replicas=0",
      "kubectl autoscale deployment old --max=2",
      "kubectl delete deployment old",
      "kubectl create deployment idle --image=nginx --replicas=0",
      "kubectl set serviceaccount deployment idle nobody",
    );
    const missing = viewOf(world).cards.flatMap((card) =>
      card.missing ? [[`${card.kind} ${card.name}`, card.missing]] : [],
    );
    expect(Object.fromEntries(missing)).toEqual({
      "Pod app=wbe": { key: "no-pod", near: "app=web" },
      "Service web": { key: "no-port", part: "81" },
      "Service cart": { key: "no-object" },
      "Secret login": { key: "no-key", part: "pasword" },
      "ConfigMap settings": { key: "no-object" },
      "PersistentVolumeClaim data": { key: "no-object" },
      "Deployment old": { key: "no-object" },
      "ServiceAccount nobody": { key: "no-object" },
    });
    const { why } = inspect(world.cluster, { kind: "object", id: "horizontalpodautoscalers/default/old" });
    expect(why.reasons[0]).toEqual({ key: "names-missing", values: { kind: "Deployment", name: "old" } });
  });

  it("draws the user's unused ConfigMaps and Secrets, but not the cluster's", () => {
    const { cards } = viewOf(
      after("kubectl create configmap settings", "kubectl create secret generic login"),
    );
    expect(cards.flatMap(({ role, name }) => (role === "config" ? name : [])).toSorted()).toEqual([
      "login",
      "settings",
    ]);
  });

  it("draws and inspects owners of a custom kind, including ownership cycles", () => {
    const schema = { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } };
    const versions = [{ name: "v1", served: true, storage: true, schema }];
    const spec = {
      group: "example.com",
      scope: "Namespaced",
      names: { kind: "Service", plural: "shops" },
      versions,
    };
    const metadata = { name: "shops.example.com" };
    const world = after(
      apply({ apiVersion: "apiextensions.k8s.io/v1", kind: "CustomResourceDefinition", metadata, spec }),
    );
    type(world, apply({ apiVersion: "example.com/v1", kind: "Service", metadata: { name: "a" }, spec: 7 }));
    const ownedBy = (subject: string): string => {
      const {
        id: uid,
        apiVersion,
        kind,
        name,
      } = viewOf(world).cards.find((card) => card.subject === subject) ?? {};
      const ownerReferences = [{ uid, apiVersion, kind, name }];
      return `--type=merge -p '${JSON.stringify({ metadata: { ownerReferences } })}'`;
    };
    const id = "shops.example.com/default/a";
    type(
      world,
      `kubectl patch deploy web ${ownedBy(id)}`,
      `kubectl patch shops a ${ownedBy("deployments/default/web")}`,
    );
    expect(shapeOf(viewOf(world))).toEqual(
      expect.arrayContaining(["Service owns Deployment", "Deployment owns Service"]),
    );
    for (const time of [undefined, world.now - 1])
      expect(inspect(world.cluster, { kind: "object", id }, time).why.reasons).toMatchObject([
        { key: "owned" },
      ]);
  });

  it("lists workloads when there are over 12, and expands one with its related objects", () => {
    const world = after(
      "for i in $(seq 11); do kubectl create deployment a$i --image=nginx --replicas=0; done",
    );
    expect(viewOf(world).workloads).toEqual([]);
    type(world, "kubectl run a --image=nginx", "kubectl create service clusterip lost --tcp=80");
    const { workloads, cards } = viewOf(world);
    expect([workloads.length, cards.length]).toEqual([14, 0]);
    expect(workloads.at(-1)).toEqual({ id: "rest", pods: 0, deadEnds: 1 });
    expect(viewOf(world, { workload: "Deployment/web" }).cards).toHaveLength(7);
  });
});

import { expect, it } from "vitest";
import { controllerManifests } from "../../shared/kubernetes/controller-manifests";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { updateArchive } from "../inspection/archive";
import { controllerResultOf } from "./custom-result";
import type { ControllerGoal } from "./result-types";

const containers = [{ name: "web", image: "kubarium/web:1" }];
const labels = { mirror: "true" };

const SITE_DEFINITION = {
  apiVersion: "apiextensions.k8s.io/v1",
  kind: "CustomResourceDefinition",
  metadata: { name: "sites.example.com" },
  spec: {
    group: "example.com",
    scope: "Namespaced",
    names: { kind: "Site", plural: "sites" },
    versions: [
      {
        name: "v1",
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: "object", "x-kubernetes-preserve-unknown-fields": true } },
      },
    ],
  },
};

const site = (name: string, replicas: number) => ({
  apiVersion: "example.com/v1",
  kind: "Site",
  metadata: { name },
  spec: { replicas, pod: { containers } },
});

const core = (kind: string, metadata: object, rest = {}) => ({ apiVersion: "v1", kind, metadata, ...rest });

function start(goal: ControllerGoal, source: string, setup: readonly object[] = []) {
  const harness = new ClusterHarness({ masters: 1, workers: 2, cloud: false, workload: "none" });
  const shell = (line: string) => {
    updateArchive(harness.cluster);
    harness.do({ type: "shell", id: `line-${harness.now}`, session: "tab", line, width: 80 });
    harness.run(10 * SECOND);
  };
  const apply = (...items: object[]) =>
    shell(`echo '${JSON.stringify({ apiVersion: "v1", kind: "List", items })}' | kubectl apply -f -`);
  const result = (time?: number) => controllerResultOf(harness.cluster, goal, time)!;
  apply(...setup, ...controllerManifests(source));
  return { harness, shell, apply, result };
}

/** Creates 8 pods for any Site. Those of `stray` have no owner, and those of `old` another image. */
const SITE_SOURCE = `export const watch = { for: "Site" };
export async function reconcile({ name }, k8s) {
  const site = await k8s.get("Site", name);
  if (!site) return;
  const ownerReferences = name === "stray" ? [] : [k8s.ownerRef(site)];
  if (name === "old") site.spec.pod.containers[0].image = "kubarium/web:2";
  if (name === "part") site.spec.pod = { containers: site.spec.pod.containers };
  for (let i = 0; i < 8; i++)
    await k8s.create({ kind: "Pod", metadata: { name: name + i, ownerReferences }, spec: site.spec.pod })
      .catch(() => {});
}`;

it("counts a Site's pods against its replicas, now and at a past time", () => {
  const { harness, apply, result } = start({ type: "site" }, SITE_SOURCE, [SITE_DEFINITION]);
  apply(site("shop", 3));
  const surplus = { subject: "shop", count: 8, goal: { wanted: 3, isMet: false }, unlistedObjects: 3 };
  expect(result().groups).toMatchObject([surplus]);
  const earlier = harness.now;
  apply(site("shop", 8));
  expect(result().groups).toMatchObject([{ count: 8, goal: { wanted: 8, isMet: true } }]);
  expect(result(earlier).groups).toMatchObject([surplus]);

  apply(site("stray", 8), site("old", 8));
  expect(result()).toMatchObject({
    groups: [
      { subject: "old", count: 8, goal: { isMet: false }, objects: { 0: { problem: "other-image" } } },
      { subject: "stray", count: 0, goal: { isMet: false } },
      { type: "ownerless", count: 8, goal: { wanted: 0, isMet: false } },
    ],
    unlistedGroups: 1,
  });
});

it("does not accept a pod that lacks part of the Site's pod spec", () => {
  const { apply, result } = start({ type: "site" }, SITE_SOURCE, [SITE_DEFINITION]);
  apply({ ...site("part", 8), spec: { replicas: 8, pod: { containers, terminationGracePeriodSeconds: 5 } } });
  expect(result().groups).toMatchObject([
    { goal: { isMet: false }, objects: { 0: { problem: "other-spec" } } },
  ]);
});

it("lists the reconciled and the written objects if there is no goal", () => {
  const { apply, result } = start({ type: "none" }, SITE_SOURCE, [SITE_DEFINITION]);
  apply(site("shop", 3));
  expect(result().groups).toMatchObject([
    { type: "reconciled", subject: "Site", count: 1, goal: undefined, objects: [{ name: "shop" }] },
    { type: "written", subject: "Pod", count: 8, goal: undefined },
  ]);
});

it("validates a pod's node against its state at binding time", () => {
  const { shell, apply, result } = start(
    { type: "scheduler", schedulerName: "mine" },
    `export const watch = { for: "Pod" };
    export async function reconcile({ name }, k8s) {
      const pod = await k8s.get("Pod", name);
      if (name.startsWith("to-") && pod && !pod.spec.nodeName) await k8s.bind(pod, name.slice(3));
    }`,
  );
  const pod = (name: string) => core("Pod", { name }, { spec: { schedulerName: "mine", containers } });
  apply(pod("to-worker-1"));
  shell("kubectl cordon worker-1 worker-2");
  expect(result().groups).toMatchObject([{ count: 1, goal: { wanted: 1, isMet: true } }]);
  apply(pod("to-worker-2"), pod("to-master-1"), pod("waiting"));
  const [group] = result().groups;
  expect(group).toMatchObject({ count: 1, goal: { wanted: 4, isMet: false } });
  expect(group?.objects.map(({ detail, problem }) => [detail, problem])).toEqual([
    ["master-1", "master"],
    ["worker-2", "cordoned"],
    ["", "unbound"],
    ["worker-1", undefined],
  ]);
});

it("finds missing, outdated, unwanted and left-over copies, even if they carry the label", () => {
  const { shell, apply, result } = start(
    { type: "mirror", labels },
    `export const watch = { for: "ConfigMap" };
    export async function reconcile({ name, namespace }, k8s) {
      const { data, metadata: { labels } = {} } = (await k8s.get("ConfigMap", name)) ?? {};
      if (namespace !== "default" || !labels?.mirror) return;
      for (const namespace of ["a", "b"])
        await k8s.create({ kind: "ConfigMap", metadata: { name, namespace, labels }, data }).catch(() => {});
    }`,
    ["a", "b"].map((name) => core("Namespace", { name, labels })),
  );
  const source = (color: string) => core("ConfigMap", { name: "settings", labels }, { data: { color } });
  apply(source("blue"));
  expect(result().groups).toMatchObject([
    { subject: "settings", count: 2, goal: { wanted: 2, isMet: true } },
  ]);
  apply(source("red"), core("Namespace", { name: "b" }), core("Namespace", { name: "c", labels }));
  expect(result().groups).toMatchObject([
    {
      count: 2,
      goal: { wanted: 2, isMet: false },
      objects: [
        { name: "a/settings", detail: "color: blue", problem: "other-data" },
        { name: "b/settings", problem: "unlabelled-namespace" },
        { name: "c/settings", problem: "missing" },
      ],
    },
  ]);
  shell(`kubectl patch configmap settings -p '{"metadata":{"finalizers":["example.com/hold"]}}'`);
  shell("kubectl delete configmap settings --wait=false");
  expect(result().groups).toMatchObject([
    { count: 2, goal: { wanted: 0 }, objects: { 0: { name: "settings", problem: "not-deleted" } } },
  ]);
  shell(`kubectl patch configmap settings --type=merge -p '{"metadata":{"finalizers":null}}'`);
  expect(result().groups).toMatchObject([
    { type: "sourceless", count: 2, goal: { wanted: 0, isMet: false } },
  ]);
});

import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import type { Scene } from "../model/scene";
import { SceneBuilder } from "../scene-builder";

const headers = { "content-type": "application/strategic-merge-patch+json" };

function start(workload: "web" | "none") {
  const world = new ClusterHarness({ masters: 1, workers: 3, workload, traffic: 10 });
  const builder = new SceneBuilder(world.cluster);
  const pathOf = (kind: string) => `/apis/apps/v1/namespaces/default/${kind.toLowerCase()}s`;
  const after = (seconds: number): Scene => {
    world.run(seconds * SECOND);
    return builder.snapshot();
  };
  const create = (kind: string, name: string, image: string, labels: object): void => {
    const template = { metadata: { labels }, spec: { containers: [{ name: "web", image }] } };
    const spec = { selector: { matchLabels: labels }, template };
    const body = { apiVersion: "apps/v1", kind, metadata: { name }, spec };
    expect(world.request({ method: "POST", path: pathOf(kind), body }).status).toBe(201);
  };
  const change = (kind: string, name: string, container: object): void => {
    const body = { spec: { template: { spec: { containers: [{ name: "web", ...container }] } } } };
    expect(world.request({ method: "PATCH", path: `${pathOf(kind)}/${name}`, headers, body }).status).toBe(
      200,
    );
  };
  return { after, create, change };
}

const versionsIn = ({ pods }: Scene): string[] => [
  ...new Set(
    Object.values(pods).flatMap(({ version }) => (version ? `${version.rank} ${version.label}` : [])),
  ),
];

it.each(["Deployment", "StatefulSet", "DaemonSet"])(
  "keeps a %s's versions and names its rollback",
  (kind) => {
    const { after, create, change } = start("none");
    const id = `${kind}/default/a`;
    create(kind, "a", "nginx:1.28", { app: "a" });
    expect(versionsIn(after(30))).toEqual([]);
    expect(after(0).workloads[id]?.rollback).toBeUndefined();

    // A lower tag does not take the rank of the one that runs.
    change(kind, "a", { image: "nginx:1.27" });
    const released = after(90);
    expect(versionsIn(released)).toEqual(["1 1.27"]);
    expect(released.workloads[id]?.rollback).toEqual({ revision: 1, version: "1.28" });

    change(kind, "a", { env: [{ name: "A", value: "1" }] });
    expect(after(90).workloads[id]?.rollback).toEqual({ revision: 2 });
  },
);

it("does not roll back to a release that was undone", () => {
  const { after, change } = start("web");
  const release = (tag: string) => {
    change("Deployment", "web", { image: `kubarium/web:${tag}` });
    return after(60).workloads["Deployment/default/web"]?.rollback;
  };
  expect(release("broken")).toEqual({ revision: 1, version: "1.0" });
  expect(release("1.0")).toBeUndefined();
  expect(release("2.0")).toEqual({ revision: 3, version: "1.0" });
  expect(release("broken")).toEqual({ revision: 4, version: "2.0" });
  expect(release("2.0")).toEqual({ revision: 3, version: "1.0" });
});

it("skips a release that never worked, and offers nothing during a rollback", () => {
  const { after, change } = start("web");
  const release = (tag: string, seconds: number) => {
    change("Deployment", "web", { image: `kubarium/web:${tag}` });
    return after(seconds).workloads["Deployment/default/web"]?.rollback?.version;
  };
  release("broken", 30);
  expect(release("2.0", 60)).toBe("1.0");
  expect(release("3.0", 60)).toBe("2.0");
  expect(release("2.0", 1)).toBeUndefined();
});

it("gives each response the version of the pod that served it, also in a canary", () => {
  const { after, create } = start("web");
  expect(after(10).traffic.servedBy).toBeUndefined();
  create("Deployment", "canary", "kubarium/web:2.0", { app: "web", track: "canary" });
  const scene = after(30);
  const { responses = [], servedBy = [] } = scene.traffic;
  expect(versionsIn(scene).toSorted((a, b) => a.localeCompare(b))).toEqual(["0 1.0", "1 2.0"]);
  expect(servedBy).toHaveLength(responses.filter(Boolean).length);
  const share = servedBy.filter(({ label }) => label === "2.0").length / servedBy.length;
  expect(share).toBeGreaterThan(0.05);
  expect(share).toBeLessThan(0.5);
});

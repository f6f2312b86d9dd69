import { describe, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import type { Fact } from "../../machine/kernel/trace";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { captionOf } from "./captions";
import { SceneBuilder } from "../scene-builder";
import type { CaptionView } from "../model/captions";

/** Returns a getter for the captions emitted from now on. */
function story(world: ClusterHarness): () => readonly CaptionView[] {
  const builder = new SceneBuilder(world.cluster);
  const before = builder.snapshot().captions.length;
  return () => builder.snapshot().captions.slice(before);
}

describe("captions", () => {
  it("narrate a worker failure, linking each caption to its cause", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.do({ type: "power-off", host: "worker-2" });
    world.run(400 * SECOND);
    const keys = narrated().map(({ key }) => key);
    const order = [
      "you-cut-power",
      "power-lost",
      "node-silent",
      "node-tainted",
      "pods-evicted",
      "pods-created",
      "pods-placed",
      "pods-ready",
      "deployments-done",
    ] as const;
    const places = order.map((key) => keys.indexOf(key));
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    expect(places[0]).toBe(0);
    const lost = narrated().find(({ key }) => key === "power-lost");
    expect(lost?.cause).toBe(narrated()[0]?.id);
    const evicted = narrated().find(({ key }) => key === "pods-evicted");
    expect(evicted?.values).toMatchObject({ host: "worker-2", seconds: 300 });
    expect(evicted?.path?.map((process) => process.split("/")[1])).toEqual([
      "kube-controller-manager",
      "kube-apiserver",
    ]);
  });

  it("do not report a finished rollout after scaling down", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.scale("web", 1);
    world.run(40 * SECOND);
    const keys = narrated().map(({ key }) => key);
    expect(keys).toContain("pods-deleted");
    expect(keys).not.toContain("deployments-done");
  });

  it("link a scale request to the resulting pod", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.scale("web", 4);
    world.run(20 * SECOND);
    const all = narrated();
    const byId = new Map(all.map((c) => [c.id, c]));
    const chain: CaptionView[] = [];
    for (let c = all.find(({ key }) => key === "pods-ready"); c !== undefined; c = byId.get(c.cause))
      chain.unshift(c);
    const deed = { key: "scale", values: { name: "web", replicas: 4 } };
    expect(chain[0]).toMatchObject({ key: "you-sent", values: { method: "PATCH", client: "", deed } });
    expect(chain[1]).toMatchObject({ key: "deployment-scaled", values: { name: "web", want: 4, before: 3 } });
    expect(chain.map(({ key }) => key)).toContain("pods-placed");
  });

  it("report an external client's write and why it failed", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    const path = "/api/v1/namespaces/default/configmaps?fieldManager=kubectl-create";
    const headers = { "User-Agent": "kubectl/v1.36.3 (linux/amd64) kubernetes/abc" };
    const body = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "Not A Name" } };
    world.do({ type: "http", id: "a", request: { method: "POST", path, headers, body } });
    world.do({
      type: "http",
      id: "b",
      request: { method: "GET", path: "/api/v1/namespaces/default/pods/no" },
    });
    world.run(SECOND);
    const sent = { client: "kubectl", method: "POST", path: "/api/v1/namespaces/default/configmaps" };
    expect(narrated().filter(({ key }) => key === "you-sent")).toMatchObject([{ weight: 0, values: sent }]);
    const refused = narrated().filter(({ key }) => key === "refused");
    expect(refused.find(({ weight }) => weight === 0)?.values).toEqual({
      status: 404,
      message: 'pods "no" not found',
    });
    expect(refused.find(({ weight }) => weight === 2)?.values).toMatchObject({
      status: 422,
      message: expect.stringMatching(/^ConfigMap "Not A Name" is invalid/),
    });
  });

  it("name the substitute for a pod from another run", () => {
    const world = new ClusterHarness({ masters: 1, workers: 1 });
    const narrated = story(world);
    const pod = [...world.cluster.recorded.pods.values()].find((p) => p.metadata.name.startsWith("web-"));
    const name = pod?.metadata.name ?? "";
    const insteadOf = [["web-abc12", name]] as const;
    const path = `/api/v1/namespaces/default/pods/${name}`;
    world.do({ type: "crash-container", namespace: "default", pod: name, insteadOf });
    world.do({ type: "http", id: "a", request: { method: "GET", path }, insteadOf });
    const meant = narrated().filter((caption) => caption.insteadOf);
    expect(meant).toMatchObject([
      { key: "you-killed-container", insteadOf },
      { key: "you-did", insteadOf },
    ]);
  });

  it("report a finished Job pod as completed, not unready", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.do({ type: "shell", id: "a", session: "s", line: "kubectl create -f job.yaml", width: 80 });
    world.run(120 * SECOND);
    const of = (wanted: string): string[] =>
      narrated().flatMap(({ key, values }) => (key === wanted ? (values as { pods: string[] }).pods : []));
    expect(of("pods-done").filter((pod) => pod.startsWith("once-"))).toHaveLength(3);
    expect(of("pods-unready").filter((pod) => pod.startsWith("once-"))).toEqual([]);
  });

  it("report a namespace deletion before and after its contents", () => {
    const world = new ClusterHarness({ masters: 1 });
    const line = "kubectl create ns shop\nkubectl create deployment till --image=nginx --replicas=3 -n shop";
    world.do({ type: "shell", id: "a", session: "s", line, width: 80 });
    world.run(60 * SECOND);
    const narrated = story(world);
    world.do({ type: "shell", id: "b", session: "s", line: "kubectl delete ns shop", width: 80 });
    world.run(60 * SECOND);
    const decided = narrated().filter(({ weight }) => weight > 0);
    expect(decided[0]).toMatchObject({ key: "namespace-ending", values: { name: "shop" } });
    expect(decided.at(-1)).toMatchObject({ key: "namespace-gone", values: { name: "shop" } });
    const deleted = decided.flatMap(({ key, values }) => (key === "pods-deleted" ? [values] : []));
    expect(deleted).toHaveLength(3);
  });

  it("include typed commands", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.do({ type: "shell", id: "a", session: "s", line: "echo one\necho two", width: 80 });
    expect(narrated()[0]).toMatchObject({ key: "you-typed", values: { line: "echo one" }, weight: 0 });
  });

  it("report the loss and return of etcd quorum and the API", () => {
    const world = new ClusterHarness({ workers: 1 });
    const narrated = story(world);
    const masters = ["master-1", "master-2", "master-3"];
    for (const host of masters) {
      world.do({ type: "power-off", host });
      world.run(SECOND);
      narrated();
    }
    for (const host of masters) world.do({ type: "power-on", host });
    for (let i = 0; i < 60; i++) {
      world.run(SECOND);
      narrated();
    }
    const big = narrated().filter(({ key }) => /^(quorum|api)-/.test(key));
    expect(big).toMatchObject([
      { key: "quorum-lost", values: { alive: 1, members: 3 } },
      { key: "api-gone" },
      { key: "quorum-back", values: { members: 3 } },
      { key: "api-back" },
    ]);
  });

  it("report an isolated machine in one caption", () => {
    const world = new ClusterHarness({ masters: 1 });
    const narrated = story(world);
    world.do({ type: "cut", a: "worker-1", b: "*", direction: "both" });
    world.run(SECOND);
    narrated();
    world.do({ type: "heal", a: "worker-1", b: "*" });
    world.run(SECOND);
    const off = narrated().filter(({ key }) => key === "cut-off" || key === "in-touch");
    expect(off).toMatchObject([
      { key: "cut-off", values: { host: "worker-1" } },
      { key: "in-touch", values: { host: "worker-1" } },
    ]);
  });

  it("flag a process exit caused by a simulator bug", () => {
    const where = { id: 1, at: 0, cause: 0, event: 1, host: "master-1", process: "etcd" };
    const data = { code: 2, reason: "Error", isFault: true } as const;
    const narrated = captionOf({ ...where, kind: "process-exit", subject: "master-1/etcd", data });
    expect(narrated).toMatchObject({ key: "processes-died", values: { code: 2, isFault: true } });
  });

  it("omit facts that are irrelevant to users", () => {
    const where = { id: 1, cause: 0, event: 1, at: 0, host: "", process: "" };
    const fact: Fact = { ...where, kind: "rules", subject: "x", data: { changed: [] } };
    expect(captionOf(fact)).toBeUndefined();
  });
});

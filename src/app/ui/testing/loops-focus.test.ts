import { expect, it } from "vitest";
import "../../../engine/lazy/whole";
import { SECOND } from "../../../machine/kernel/time";
import { objectsOf } from "../../../scene/objects/objects";
import { SceneBuilder } from "../../../scene/scene-builder";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import type { MarkView } from "../../worker/protocol/protocol";
import { followableIds } from "../views/shared/followable";
import { isWireBroken } from "../views/machines/wires/broken-wires";
import type { Wire } from "../views/machines/wires/wire-paths";
import { addOnNamespaces, focusOf } from "../views/shared/focus";
import { problemFocusOf } from "../views/shared/problem-focus";

function start(config: ConstructorParameters<typeof ClusterHarness>[0]) {
  const world = new ClusterHarness(config);
  const builder = new SceneBuilder(world.cluster);
  const run = (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      world.run(SECOND);
      builder.poll();
    }
    return builder.snapshot();
  };
  /** The workload that Loops follows some time after an action. */
  function focusAfter(act: () => unknown, deed: MarkView["deed"], seconds = 10): string {
    const mark = { at: world.now, deed, done: 0 };
    act();
    const scene = run(seconds);
    return focusOf({ scene, candidates: followableIds(scene), marks: [mark], story: scene.captions });
  }
  const type = (line: string, seconds?: number): string =>
    focusAfter(
      () => world.do({ type: "shell", id: line, session: "a", line, width: 80 }),
      { key: "cloud-back", values: {} },
      seconds,
    );
  return { world, run, focusAfter, type };
}

it("follows a pod without an owner, a Job and a CronJob once the captions are about them", () => {
  const { type } = start({ masters: 1, workers: 2 });
  expect(type("kubectl run hello --image=nginx")).toBe("Pod/default/hello");
  expect(type("kubectl create job pi --image=busybox -- sleep 1")).toBe("Job/default/pi");
  expect(type("kubectl create cronjob tick --image=busybox --schedule='* * * * *' -- true", 70)).toBe(
    "CronJob/default/tick",
  );
});

it("stays with the user's workload while an add-on is installed, until the user acts on that", () => {
  const { world, run, type, focusAfter } = start({ masters: 1, workers: 2 });
  const manifests = "https://raw.githubusercontent.com/kubernetes/ingress-nginx/main/deploy/static/provider";
  expect(type(`kubectl apply -f ${manifests}/cloud/deploy.yaml`, 2)).toBe("Deployment/default/web");
  for (let second = 0; second < 30; second++) {
    const scene = run(1);
    expect(problemFocusOf(scene, scene.problems, followableIds(scene))).toBeUndefined();
  }
  const scene = run(1);
  const query = {
    lastNamespace: "default",
    narratedIds: scene.captions
      .flatMap(({ about }) => about)
      .filter((id) => scene.pods[id]?.namespace === "ingress-nginx"),
  };
  expect(objectsOf(world.cluster, query)?.namespace).toBe("ingress-nginx");
  expect(objectsOf(world.cluster, { ...query, ignoredNamespaces: addOnNamespaces(scene) })?.namespace).toBe(
    "default",
  );
  const name = "ingress-nginx-controller";
  expect(focusAfter(() => undefined, { key: "scale", values: { name, replicas: 2 } }, 1)).toBe(
    `Deployment/ingress-nginx/${name}`,
  );
});

it("follows the workload to which users are sent", () => {
  const { world, type, focusAfter } = start({ masters: 1, workers: 2 });
  type(
    "kubectl create deployment zoo --image=nginx && kubectl expose deployment zoo --port=80 --type=NodePort",
  );
  const send = (): unknown =>
    world.do({ type: "set-traffic-target", kind: "Service", namespace: "default", name: "zoo" });
  expect(focusAfter(send, { key: "traffic-target", values: { kind: "Service", name: "zoo" } }, 1)).toBe(
    "Deployment/default/zoo",
  );
});

const wire = (kind: Wire["kind"], source: string, target: string, more: Partial<Wire> = {}): Wire => ({
  id: "",
  kind,
  source,
  target,
  points: [],
  ...more,
});

it("breaks only the users' line when they fail at a dead node's node port", () => {
  const { world, run } = start({ masters: 1, workers: 2, cloud: false, traffic: 5 });
  world.do({ type: "power-off", host: "worker-1" });
  const scene = run(20);
  const pods = Object.values(scene.pods).filter(
    ({ node, name }) => node === "worker-2" && name.startsWith("web-"),
  );
  const wires = [
    wire("users", "users", "default/web"),
    wire("endpoint", "default/web", "worker-2", { pods: pods.map(({ uid }) => uid) }),
  ];
  expect(pods).not.toEqual([]);
  expect(wires.map((one) => isWireBroken(one, scene))).toEqual([true, false]);
});

it("breaks the lines to the pods behind an Ingress only if requests pass its controller", () => {
  const scene = start({ masters: 1, workers: 2 }).run(1);
  const named = (prefix: string) => Object.values(scene.pods).filter(({ name }) => name.startsWith(prefix));
  const line = wire("endpoint", "default/web", "worker-1", { pods: named("web-").map(({ uid }) => uid) });
  const failingAt = (failingIps: readonly string[]): boolean =>
    isWireBroken(line, { ...scene, traffic: { ...scene.traffic, site: "shop/", isDown: true, failingIps } });
  // Any working pod can stand for the controller.
  expect([failingAt(named("coredns-").map(({ ip }) => ip)), failingAt(["203.0.113.11"])]).toEqual([
    true,
    false,
  ]);
});

it("breaks etcd's line to an isolated master", () => {
  const { world, run } = start({ workers: 1 });
  world.do({ type: "cut", a: "master-3", b: "*", direction: "both" });
  const scene = run(1);
  const rails = ["master-1", "master-3"].map((id) => wire("rail", id, id, { parts: [[id, "master-2"]] }));
  expect(rails.map((one) => isWireBroken(one, scene))).toEqual([false, true]);
});

import { beforeAll, expect, it } from "vitest";
import "../../../../engine/lazy/whole";
import { glossary } from "../../../i18n/en/glossary";
import { inspect } from "../../../../scene/inspection/inspect";
import { SceneBuilder } from "../../../../scene/scene-builder";
import { SECOND } from "../../../../machine/kernel/time";
import { ClusterHarness } from "../../../../testing/harness/cluster-harness";
import { KubectlStation } from "../../../../testing/harness/kubectl";
import type { Scene } from "../../../worker/protocol/protocol";
import { DEFAULT_CONFIG } from "../scene/cluster-store";
import type { Entity, EntityKind } from "../navigation/entity-mark";
import { targetOf } from "../scene/use-inspection";
import { describeEntity } from "./description";
import type { Description } from "./symbol-description";

let world: ClusterHarness;
let scene: Scene;

function runFor(seconds: number): void {
  world.run(seconds * SECOND);
  scene = new SceneBuilder(world.cluster).snapshot();
}

function descriptionOf(entity: Entity, truth = true): Description {
  const target = targetOf(entity);
  const found = target && inspect(world.cluster, target);
  return describeEntity(entity, { scene, config: DEFAULT_CONFIG, found, glossary, truth });
}

const stateOf = (kind: EntityKind, id: string, truth = true): string =>
  descriptionOf({ kind, id }, truth).state.join(" ");

beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 2, traffic: 2 });
  const station = new KubectlStation(world);
  station.run("run broken --image=no-such-image:1");
  station.run("create job once --image=busybox -- true");
  const pod = { restartPolicy: "Never", containers: [{ name: "a", image: "nginx" }] };
  world.request({
    method: "POST",
    path: "/apis/batch/v1/namespaces/default/jobs",
    body: {
      apiVersion: "batch/v1",
      kind: "Job",
      metadata: { name: "five" },
      spec: { completions: 5, template: { spec: pod } },
    },
  });
  runFor(30);
});

it("gives every entity of a scene a title, a definition and a state", () => {
  const entities = (kind: EntityKind, ids: readonly string[]): Entity[] => ids.map((id) => ({ kind, id }));
  const machines = Object.values(scene.hosts).filter(({ node }) => node);
  const all = [
    ...entities("host", [...Object.keys(scene.hosts), "cloud"]),
    ...entities(
      "process",
      machines.flatMap(({ processes }) => processes.map(({ id }) => id)),
    ),
    ...entities("pod", Object.keys(scene.pods)),
    ...entities("workload", Object.keys(scene.workloads)),
    ...entities("service", Object.keys(scene.services)),
    ...entities("object", ["configmaps/default/kube-root-ca.crt"]),
    ...entities("symbol", [
      "rules/worker-1",
      "frame/masters",
      "frame/workers",
      "zone/a",
      "rack/1-2",
      "waiting/",
    ]),
    ...entities("symbol", ["network/worker-1", "rail/", "endpoint/default/web"]),
  ];
  const incomplete = all.filter((entity) =>
    [true, false].some((truth) => {
      const { title, definition, state } = descriptionOf(entity, truth);
      return [title, definition, state.join("")].includes("");
    }),
  );
  expect(incomplete).toEqual([]);
});

it("names the problem of a failing pod, and the progress of a Job", () => {
  const broken = Object.values(scene.pods).find(({ name }) => name === "broken");
  expect(stateOf("pod", broken?.uid ?? "")).toMatch(/not ready, on worker-\d\. .*no-such-image/);
  expect(stateOf("workload", "Job/default/once")).toBe("Completions: 1 of 1. It has completed.");
  expect(stateOf("workload", "Job/default/five")).toMatch(/^Completions: 0 of 5\./);
});

it("reports an undetected power cut only while the actual state is shown", () => {
  const pod = Object.values(scene.pods).find(({ name }) => name.startsWith("web-"));
  const { uid = "", node = "" } = pod ?? {};
  const reported = () => [
    ...Object.keys(scene.hosts).map((host) => stateOf("host", host, false)),
    ...[`network/${node}`, "rail/"].map((symbol) => stateOf("symbol", symbol, false)),
  ];
  const before = reported();
  world.do({ type: "power-off", host: node });
  runFor(1);
  expect(reported()).toEqual(before);
  expect(stateOf("host", node)).toBe(`${node} has no power. ${node} is reported as Ready.`);
  expect(stateOf("host", node, false)).toBe(`${node} is reported as Ready.`);
  expect(stateOf("pod", uid)).toContain("does not respond");
  expect(stateOf("pod", uid, false)).toBe(`Status: Running, ready, on ${node}.`);
  expect(stateOf("workload", "Deployment/default/web")).toContain("Actually running");
  expect(stateOf("workload", "Deployment/default/web", false)).toBe("3 desired, 3 reported ready.");
  expect(stateOf("symbol", `rules/${node}`)).toContain("no rules");
  expect(stateOf("symbol", "frame/workers")).toContain("Powered off: 1");
});

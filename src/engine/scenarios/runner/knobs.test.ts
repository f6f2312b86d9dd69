import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { SceneBuilder } from "../../../scene/scene-builder";
import { SECOND } from "../../../machine/kernel/time";
import { ClusterHarness } from "../../../testing/harness/cluster-harness";
import { KNOBS, type ScenarioResult, type Knob } from "../experiment";
import { knobScenarios, workloadsWith } from "../knobs";
import { runScenario } from "./run-scenario";

const WEB = "Deployment/default/web";
const world = new ClusterHarness({ masters: 1 });
const scene = () => new SceneBuilder(world.cluster).snapshot();

/** Runs a knob's first and last scenario. */
function runExtremes(knob: Knob): readonly ScenarioResult[] {
  const past = { history: world.cluster.history, time: world.now };
  const scenarios = knobScenarios(knob, WEB, scene().workloads[WEB]);
  // The autoscaler overwrites fewer than three replicas.
  const first = knob === "replicas" ? scenarios.findIndex(({ id }) => id === "replicas 3") : 0;
  return [first, -1].flatMap((at) => {
    const variation = scenarios.at(at);
    const life = variation && runScenario(past, variation);
    for (let step = life?.next(); step !== undefined; step = life?.next()) if (step.done) return step.value;
    return [];
  });
}

it("offers a knob only for workloads that have the setting", () => {
  const applicable = (): readonly Knob[] =>
    KNOBS.filter((knob) => workloadsWith(knob, scene().workloads).includes(WEB));
  // A hung replica is never restarted here, so its grace period has no effect.
  expect(KNOBS.filter((knob) => !applicable().includes(knob))).toEqual([
    "terminationGracePeriodSeconds",
    "averageUtilization",
  ]);
  const livenessProbe = { httpGet: { path: "/", port: 8080 }, periodSeconds: 5 };
  const containers = [{ name: "web", livenessProbe, resources: { limits: { cpu: "100m" } } }];
  const headers = { "content-type": "application/strategic-merge-patch+json" };
  const path = "/apis/apps/v1/namespaces/default/deployments/web";
  const body = { spec: { template: { spec: { containers } } } };
  expect(world.request({ method: "PATCH", path, headers, body }).status).toBe(200);
  const autoscaler = {
    apiVersion: "autoscaling/v1",
    kind: "HorizontalPodAutoscaler",
    metadata: { name: "web" },
    spec: {
      scaleTargetRef: { apiVersion: "apps/v1", kind: "Deployment", name: "web" },
      minReplicas: 3,
      maxReplicas: 10,
      targetCPUUtilizationPercentage: 50,
    },
  };
  const all = "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
  expect(world.request({ method: "POST", path: all, body: autoscaler }).status).toBe(201);
  world.run(60 * SECOND);
  expect(applicable()).toEqual(KNOBS);
});

it.each(KNOBS)("%s changes the finding", (knob) => {
  const [lowest, highest] = runExtremes(knob);
  expect(lowest).toBeDefined();
  expect([lowest?.finding.key, highest?.finding.key]).not.toContain("not-run");
  expect(lowest?.finding).not.toEqual(highest?.finding);
});

it("documents every knob in the manual", () => {
  const [, table = ""] = readFileSync("docs/writing-lessons.md", "utf8").split(
    "## Settings that can be varied",
  );
  const [rows = ""] = table.split("## ");
  expect([...rows.matchAll(/`(\w+)`/g)].map(([, knob]) => knob)).toEqual(KNOBS);
});

it("includes exactly one baseline scenario per knob", () => {
  const view = scene().workloads[WEB];
  const nows = KNOBS.map((knob) => knobScenarios(knob, WEB, view).filter(({ isNow }) => isNow).length);
  expect(nows).toEqual(KNOBS.map(() => 1));
});

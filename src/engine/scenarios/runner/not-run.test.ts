import { describe, expect, it } from "vitest";
import { Cluster } from "../../lazy/whole";
import { SceneBuilder } from "../../../scene/scene-builder";
import { DEFAULT_CONFIG } from "../../../cluster/config";
import { SECOND } from "../../../machine/kernel/time";
import { PageTerminal } from "../../../testing/harness/page-terminal";
import type { ScenarioResult, Knob, Scenario } from "../experiment";
import { knobScenarios } from "../knobs";
import {
  drainScenario,
  powerLossScenario,
  scenarioShellCommand,
  scenariosFor,
  type Question,
} from "../questions";
import { runScenarioOn } from "./run-scenario";

// The tests share one cluster, and run in order.
const cluster = new Cluster({ ...DEFAULT_CONFIG, workload: "none", traffic: 0, masters: 1, workers: 2 });
cluster.boot();
const terminal = new PageTerminal(cluster, "setup");

function shell(line: string): void {
  const typed = terminal.type(line);
  typed.finish(60);
  if (typed.code !== 0) throw new Error(typed.screen);
  cluster.kernel.runUntil(cluster.kernel.now + 20 * SECOND);
}

const create = (apiVersion: string, kind: string, name: string, spec: object): void =>
  shell(`echo '${JSON.stringify({ apiVersion, kind, metadata: { name }, spec })}' | kubectl create -f -`);

function workload(kind: string, app: string, spec: object = {}): string {
  const template = { metadata: { labels: { app } }, spec: { containers: [{ name: app, image: "nginx" }] } };
  create("apps/v1", kind, app, { selector: { matchLabels: { app } }, template, ...spec });
  return `${kind}/default/${app}`;
}

/** Runs `body` while an admission policy denies an operation. */
function denying(operation: string, resource: string, body: () => void): void {
  const version = "admissionregistration.k8s.io/v1";
  const rule = { apiGroups: ["*"], apiVersions: ["*"], operations: [operation], resources: [resource] };
  const validations = [{ expression: "false", message: "change freeze" }];
  create(version, "ValidatingAdmissionPolicy", "deny", {
    matchConstraints: { resourceRules: [rule] },
    validations,
  });
  create(version, "ValidatingAdmissionPolicyBinding", "deny", {
    policyName: "deny",
    validationActions: ["Deny"],
  });
  body();
  shell("kubectl delete validatingadmissionpolicy,validatingadmissionpolicybinding deny");
}

function run(variation: Scenario): ScenarioResult {
  const steps = runScenarioOn(cluster, cluster.kernel.now, variation, 30 * SECOND);
  for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value;
}

function reasonOf(variation: Scenario): string {
  const { finding, grounds } = run(variation);
  return finding.key === "not-run" ? grounds[0]!.key : "ran";
}

const scenario = (question: Question, target: string): Scenario =>
  scenariosFor(question, new SceneBuilder(cluster).snapshot()).find(({ id }) => id.endsWith(target))!;
const restart = (id: string): Scenario => scenario("restart workload", id);
const setting = (knob: Knob, id: string): Scenario => knobScenarios(knob, id)[1]!;
const web = workload("Deployment", "web", { replicas: 2 });

describe("rollouts", () => {
  it.each(["StatefulSet", "DaemonSet"])("skips a %s with OnDelete", (kind) => {
    const id = workload(kind, kind.toLowerCase(), { updateStrategy: { type: "OnDelete" } });
    expect(reasonOf(restart(id))).toBe("on-delete");
  });

  it("skips a partition that covers all pods, and names one that covers some", () => {
    const id = workload("StatefulSet", "db", {
      replicas: 2,
      updateStrategy: { rollingUpdate: { partition: 2 } },
    });
    expect(reasonOf(restart(id))).toBe("partition");
    shell("kubectl scale statefulset db --replicas=3");
    const { finding, grounds } = run(restart(id));
    expect([finding.key, grounds.at(-1)?.key]).toEqual(["short", "partition"]);
  });

  it("skips a template setting and a rollout of a paused Deployment", () => {
    const id = workload("Deployment", "held");
    shell("kubectl rollout pause deployment held");
    expect(reasonOf(setting("tolerationSeconds", id))).toBe("paused");
    expect(reasonOf(setting("maxUnavailable", id))).toBe("paused");
  });

  it("rolls out the same Deployment twice", () => {
    const renew = knobScenarios("maxUnavailable", web)[0]!;
    expect([reasonOf(renew), reasonOf(renew)]).toEqual(["ran", "ran"]);
  });

  it("reports an exceeded deadline as a finding, and a rollout without new pods as not run", () => {
    const id = workload("Deployment", "brief", { progressDeadlineSeconds: 10 });
    denying("CREATE", "pods", () => {
      expect(run(restart(id)).finding.key).toBe("halted");
      expect(reasonOf(knobScenarios("maxUnavailable", id)[0]!)).toBe("none-replaced");
    });
  });
});

it("quotes the API when it refuses a restart, a setting or a deletion", () => {
  const grounds = [{ values: { text: expect.stringContaining("change freeze") } }];
  const refused = { finding: { key: "not-run" }, grounds, strip: [] };
  denying("UPDATE", "deployments", () => {
    expect(run(restart(web))).toMatchObject(refused);
    expect(run(setting("replicas", web))).toMatchObject(refused);
  });
  denying("DELETE", "pods", () => expect(run(scenario("lose-pod workload", web))).toMatchObject(refused));
});

it("deletes another pod if the named one does not exist, and skips a workload without pods", () => {
  const losePod = scenario("lose-pod workload", workload("Deployment", "single"));
  expect([reasonOf(losePod), reasonOf(losePod)]).toEqual(["ran", "ran"]);
  shell("kubectl scale deployment single --replicas=0");
  expect(reasonOf(losePod)).toBe("no-target");
});

it("skips a replica count that an autoscaler overwrites", () => {
  shell("kubectl autoscale deployment web --min=2 --max=4");
  expect(reasonOf(setting("replicas", web))).toBe("rescaled");
});

it("skips a lesson's command that fails", () => {
  const steps = [{ after: 0, command: scenarioShellCommand("kubectl delete deployment absent") }];
  expect(reasonOf({ id: "lesson", what: { key: "told", text: "" }, steps })).toBe("command-failed");
});

it("skips a drain whose cordon is refused", () => {
  denying("UPDATE", "nodes", () =>
    expect(reasonOf({ ...drainScenario("worker-1"), only: [] })).toBe("not-cordoned"),
  );
});

it("gives each workload that blocks a drain its own refusal", () => {
  shell("kubectl cordon worker-2");
  const [tight, twice] = [workload("Deployment", "tight"), workload("Deployment", "twice")];
  for (const [i, app] of ["tight", "twice", "twice"].entries())
    shell(`kubectl create pdb budget-${i} --selector=app=${app} --min-available=1`);
  expect(run(drainScenario("worker-1")).blockers).toEqual({
    [tight]: [{ key: "said", values: { text: expect.stringMatching(/^Cannot evict pod/) } }],
    [twice]: [{ key: "said", values: { text: expect.stringContaining("more than one") } }],
  });
});

it("skips a fault that is already in effect, and a restart without an API server", () => {
  const rollout = restart(web);
  for (const fault of [scenario("fill-disk machine", "worker-1"), powerLossScenario(["master-1"])])
    expect([reasonOf(fault), reasonOf(fault)]).toEqual(["ran", "already-so"]);
  expect(run(rollout).finding.key).toBe("not-run");
});

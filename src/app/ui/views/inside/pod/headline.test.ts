import { beforeAll, expect, it } from "vitest";
import "../../../../../engine/lazy/whole";
import { SECOND } from "../../../../../machine/kernel/time";
import { podDetailOf } from "../../../../../scene/pod/pod-detail";
import { ClusterHarness } from "../../../../../testing/harness/cluster-harness";
import { headlineOf } from "./headline";
import { lanesOf } from "./lanes";

const SERVER = { name: "server", image: "kubarium/web:1.0" };
const task = (code: number, members: object = {}): object => ({
  name: "task",
  image: "busybox",
  command: ["sh", "-c", `sleep 1; exit ${code}`],
  ...members,
});
const NEVER = { restartPolicy: "Never" };
const RULE = {
  ...NEVER,
  restartPolicyRules: [{ action: "Restart", exitCodes: { operator: "In", values: [3] } }],
};

const PODS = {
  completed: { containers: [SERVER, task(0, NEVER)] },
  failed: { containers: [SERVER, task(1, NEVER)] },
  finished: { containers: [task(0, NEVER)] },
  inherited: { ...NEVER, containers: [SERVER, task(1)] },
  ruled: { ...NEVER, containers: [SERVER, task(3, RULE)] },
  hooked: { containers: [{ ...SERVER, lifecycle: { preStop: { sleep: { seconds: 2 } } } }] },
  typo: { containers: [{ ...SERVER, image: "kubarium/web:typo" }] },
};

let world: ClusterHarness;

const detailOf = (name: keyof typeof PODS, at?: number) =>
  podDetailOf(world.cluster, { namespace: "default", name, at })!;

beforeAll(() => {
  world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" }, { rounds: true });
  for (const [name, spec] of Object.entries(PODS))
    world.request({
      method: "POST",
      path: "/api/v1/namespaces/default/pods",
      body: { metadata: { name }, spec },
    });
  world.run(20 * SECOND);
  world.request({ method: "DELETE", path: "/api/v1/namespaces/default/pods/hooked" });
  world.run(10 * SECOND);
});

it.each([
  ["failed", "The restartPolicy of the container task is Never."],
  ["finished", "The restartPolicy of the container task is Never."],
  ["inherited", "The pod's restartPolicy is Never."],
] as const)("names the restart policy that applies in the pod %s", (name, explanation) => {
  expect(headlineOf(detailOf(name), true).more).toContain(explanation);
});

it("does not report a container that completed under its own policy Never", () => {
  expect(headlineOf(detailOf("completed"), true).container).toBeUndefined();
});

it("names the restart rule that matches an exit code", () => {
  const exit = detailOf("ruled").containers[1]?.exits[0];
  const pod = detailOf("ruled", exit?.at);
  // The rule is named once the kubelet has reported the exit.
  const containers = pod.containers.map((container) => ({ ...container, differs: false }));
  expect(headlineOf({ ...pod, containers }, true).more).toContain("restartPolicyRules");
});

it("reports a failed pull from its first moment", () => {
  const blocked = detailOf("typo").containers[0]?.spans.find(({ kind }) => kind === "blocked");
  expect(headlineOf(detailOf("typo", blocked?.from), true).sentence).toMatch(/pull/);
});

it("draws the grace period, the preStop hook and SIGTERM in three colors", () => {
  const bars = lanesOf(detailOf("hooked"), true).flatMap((lane) => lane.bars);
  const shutdown = bars.filter(({ kind }) => ["grace", "pre-stop", "stopping"].includes(kind));
  expect(new Set(shutdown.map(({ tone }) => tone)).size).toBe(3);
});

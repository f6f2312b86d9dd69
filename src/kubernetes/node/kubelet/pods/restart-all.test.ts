import { describe, expect, it } from "vitest";
import { restartsAfter } from "../../../api/objects/restarts";
import type { Container } from "../../../api/types";
import { shell, testNode } from "../../../../testing/harness/kubelet-world";

const rule = (action: string, operator: string, ...values: number[]) => ({
  action,
  exitCodes: { operator, values },
});

/** Builds a container with restartPolicy Never and restart rules. */
const ruled = (script: string, ...rules: ReturnType<typeof rule>[]): Container => ({
  ...shell(script),
  restartPolicy: "Never",
  restartPolicyRules: rules,
});

describe("restartsAfter", () => {
  it.each<[string, Container, string, number, boolean]>([
    ["a matching In rule", ruled("", rule("Restart", "In", 42)), "Never", 42, true],
    ["a non-matching In rule", ruled("", rule("Restart", "In", 42)), "Never", 1, false],
    ["a matching NotIn rule", ruled("", rule("Restart", "NotIn", 0)), "Never", 1, true],
    ["a non-matching NotIn rule", ruled("", rule("Restart", "NotIn", 0)), "Never", 0, false],
    ["the container's policy before the pod's", { ...shell(""), restartPolicy: "Never" }, "Always", 1, false],
    ["a container's OnFailure policy", { ...shell(""), restartPolicy: "OnFailure" }, "Never", 1, true],
    ["the pod's policy", shell(""), "OnFailure", 0, false],
  ])("evaluates %s", (_, container, restartPolicy, exitCode, restarts) => {
    expect(restartsAfter(container, { restartPolicy }, exitCode)).toBe(restarts);
  });
});

describe("a pod with restartPolicy Never", () => {
  it("restarts a container on a matching exit code, and fails on another", () => {
    const n = testNode();
    n.boot();
    const script = "if [ -e /v/again ]; then exit 1; fi; touch /v/again; exit 42";
    const container = {
      ...ruled(script, rule("Restart", "In", 42)),
      volumeMounts: [{ name: "v", mountPath: "/v" }],
    };
    n.create("p", {
      restartPolicy: "Never",
      containers: [container],
      volumes: [{ name: "v", emptyDir: {} }],
    });
    n.until(() => n.pod("p").status.phase === "Failed", 60);
    expect(n.status("p")).toMatchObject({ restartCount: 1, state: { terminated: { exitCode: 1 } } });
  });

  it("restarts all containers in the same sandbox with RestartAllContainers", () => {
    const n = testNode();
    n.boot();
    n.create("p", {
      restartPolicy: "Never",
      initContainers: [
        { ...shell("echo x >> /v/inits"), name: "init", volumeMounts: [{ name: "v", mountPath: "/v" }] },
      ],
      containers: [
        { ...shell("sleep 1000"), name: "other" },
        ruled("sleep 5; exit 88", rule("RestartAllContainers", "In", 88)),
      ],
      volumes: [{ name: "v", emptyDir: {} }],
    });
    const restarting = (): string | undefined => n.condition("p", "AllContainersRestarting")?.status;
    n.until(() => n.pod("p").status.phase === "Running", 10);
    const { podIP } = n.pod("p").status;
    n.until(() => restarting() === "True", 20);
    n.until(() => restarting() === "False", 10);
    n.until(() => n.pod("p").status.phase === "Running", 10);
    const { status } = n.pod("p");
    expect(status.podIP).toBe(podIP);
    expect(status.initContainerStatuses?.[0]).toMatchObject({
      restartCount: 1,
      state: { terminated: { exitCode: 0 } },
    });
    const reset = { terminated: { exitCode: 137, reason: "RestartingAllContainers" } };
    for (const container of status.containerStatuses ?? []) {
      expect(container).toMatchObject({ restartCount: 1, state: { running: {} }, lastState: reset });
    }
    n.until(() => n.status("p")?.restartCount === 2, 30);
  });
});

import { expect, it } from "vitest";
import { internalError } from "../../../api/requests/status";
import { testNode, web } from "../../../../testing/harness/kubelet-world";

it("reports declaredFeatures", () => {
  const n = testNode();
  n.boot();
  expect(n.node()?.status).toHaveProperty(
    "declaredFeatures",
    expect.arrayContaining(["RestartAllContainersOnContainerExits"]),
  );
});

it("records the initial conditions except Ready, at registration and after a restart", () => {
  const conditions = ["NodeHasSufficientMemory", "NodeHasNoDiskPressure", "NodeHasSufficientPID"];
  const n = testNode();
  n.boot();
  n.run(5);
  n.host.processes.get("kubelet")?.kill();
  n.run(30);
  const registration = ["Starting", ...conditions, "NodeAllocatableEnforced", "NodeReady"];
  expect(n.reasons("worker-1")).toEqual([
    ...registration,
    "Starting",
    "NodeAllocatableEnforced",
    ...conditions,
  ]);
});

it("retries a failed status update on the next tick", () => {
  const n = testNode();
  n.boot();
  const hasNew = (): boolean => JSON.stringify(n.node()?.status.images).includes("nginx:1.29");
  n.api.refuse = ({ path }) =>
    path.endsWith("/nodes/worker-1/status") ? internalError("etcdserver: no leader") : undefined;
  n.create("web-1", { containers: [web({ image: "nginx:1.29" })] });
  n.until(() => n.condition("web-1", "Ready")?.status === "True", 20);
  n.run(20);
  expect(hasNew()).toBe(false);
  n.api.refuse = () => undefined;
  n.until(hasNew, 11);
});

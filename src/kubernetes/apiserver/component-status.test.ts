import { describe, expect, it } from "vitest";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

describe("component statuses", () => {
  const operator = new Operator(new ClusterHarness({ masters: 1, workers: 1 }));

  it("are probed on request", () => {
    const { screen } = operator.type("kubectl get componentstatuses");
    expect(screen).toContain("Warning: v1 ComponentStatus is deprecated in v1.19+\n");
    for (const name of ["scheduler", "controller-manager", "etcd-0"])
      expect(screen).toMatch(new RegExp(`^${name} +Healthy +ok`, "m"));
    expect(operator.type("kubectl get cs nothing").screen).toContain('componentstatuses "nothing" not found');
  });

  it("report a stopped component as unhealthy", () => {
    operator.type("ssh master-1 mv /etc/kubernetes/manifests/kube-scheduler.yaml /root");
    const refused = "dial tcp 127.0.0.1:10259: connect: connection refused";
    expect(operator.until("kubectl get cs scheduler", "Unhealthy")).toContain(refused);
  });
});

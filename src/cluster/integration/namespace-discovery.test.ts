import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

it("empties a deleted namespace, but keeps it Terminating until metrics-server is back", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const operator = new Operator(world);
  operator.type("kubectl scale deploy -n kube-system metrics-server --replicas=0");
  operator.type("kubectl create ns shop; kubectl run p -n shop --image=nginx; kubectl create cm c -n shop");
  operator.type("kubectl delete ns shop --wait=false");
  world.run(120 * SECOND);
  expect(operator.type("kubectl get ns shop -o jsonpath='{.status.conditions[0].message}'").screen).toMatch(
    /1 failing: .*stale GroupVersion discovery: metrics.k8s.io\/v1beta1/,
  );
  expect(operator.type("kubectl get po,cm -n shop -o name").screen).toBe("");
  operator.type("kubectl scale deploy -n kube-system metrics-server --replicas=1");
  world.run(120 * SECOND);
  expect(operator.type("kubectl get ns shop").screen).toContain("NotFound");
});

import { expect, it } from "vitest";
import { ClusterHarness } from "../../../../testing/harness/cluster-harness";
import { Operator } from "../../../../testing/harness/operator";
import { MANIFESTS } from "../configuration";

it("reports the new volume mounts of a static pod that was edited while the API was down", () => {
  const operator = new Operator(new ClusterHarness({ masters: 1, workers: 1, workload: "none" }));
  for (const mountPath of ["/old", "/new"]) {
    const containers = [{ name: "web", image: "kubarium/web:v1", volumeMounts: [{ name: "v", mountPath }] }];
    const spec = { containers, volumes: [{ name: "v", emptyDir: {} }] };
    const manifest = JSON.stringify({ apiVersion: "v1", kind: "Pod", metadata: { name: "p" }, spec });
    operator.type(`ssh master-1 mv ${MANIFESTS}/kube-apiserver.yaml /tmp; sleep 60`, 100);
    operator.type(`echo '${manifest}' | ssh worker-1 tee ${MANIFESTS}/p.json; sleep 45`, 100);
    operator.type(`ssh master-1 mv /tmp/kube-apiserver.yaml ${MANIFESTS}; sleep 120`, 200);
    const { screen } = operator.type("kubectl get pod p-worker-1 -o jsonpath={.status..mountPath}");
    expect(screen.trim()).toBe(mountPath);
  }
});

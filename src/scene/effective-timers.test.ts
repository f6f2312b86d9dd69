import { expect, test } from "vitest";
import { SECOND } from "../machine/kernel/time";
import { TunedCluster } from "../testing/harness/tuned-cluster";
import { leaderOf } from "./narration/path";
import { SceneBuilder } from "./scene-builder";

test("the countdown, the caption and the workload show the timers in force", () => {
  const tuned = new TunedCluster();
  tuned.addFlags("kube-apiserver", "--default-unreachable-toleration-seconds=30");
  tuned.addFlags("kube-controller-manager", "--node-monitor-grace-period=20s", "--leader-elect=false");
  tuned.sh("kubectl create deployment web --image=nginx --replicas=2; sleep 30");
  const { cluster } = tuned.world;
  tuned.sh("kubectl delete lease -n kube-system kube-controller-manager");
  expect(leaderOf(cluster, "kube-controller-manager")).toBe("master-1/kube-controller-manager");
  const builder = new SceneBuilder(cluster);
  cluster.apply({ type: "power-off", host: "worker-1" });
  expect(builder.snapshot().workloads["Deployment/default/web"]?.given?.tolerationSeconds).toBe(30);
  expect(builder.outlook().until).toBeLessThanOrEqual(cluster.kernel.now + 20 * SECOND);
  tuned.sh("sleep 35");
  const caption = builder.snapshot().captions.find(({ key }) => key === "node-tainted");
  expect(caption?.values).toEqual({ host: "worker-1", seconds: 30 });
});

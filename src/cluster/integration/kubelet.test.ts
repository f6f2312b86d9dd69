import { describe, expect, it } from "vitest";
import type { Pod } from "../../kubernetes/api/types";
import { SECOND } from "../../machine/kernel/time";
import { KubectlStation } from "../../testing/harness/kubectl";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const PODS = "/api/v1/namespaces/default/pods";

describe("the kubelet and the API server", () => {
  const world = new ClusterHarness({ masters: 1, workers: 2 });
  const station = new KubectlStation(world);
  const pod = (name: string, namespace = "default"): Pod | undefined =>
    world.cluster.recorded.pods.get(`${namespace}/${name}`);

  it("recreates a deleted mirror pod at once", () => {
    for (const name of ["kube-scheduler-master-1", "etcd-master-1"]) {
      const before = pod(name, "kube-system")?.metadata.uid;
      expect(station.run(`delete pod -n kube-system ${name}`).err).toBe("");
      world.run(3 * SECOND);
      const mirror = pod(name, "kube-system");
      expect(mirror?.metadata.uid).not.toBe(before);
      expect(mirror?.status.phase).toBe("Running");
    }
  });

  it("honors a readiness gate whose condition another client sets", () => {
    const type = "example.com/gate";
    world.request({
      method: "POST",
      path: PODS,
      headers: { "content-type": "application/json" },
      body: {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name: "gated" },
        spec: {
          readinessGates: [{ conditionType: type }],
          containers: [{ name: "main", image: "registry.k8s.io/pause:3.10" }],
        },
      },
    });
    const ready = (): string | undefined =>
      pod("gated")?.status.conditions?.find((c) => c.type === "Ready")?.status;
    world.until("it runs", () => pod("gated")?.status.phase === "Running");
    expect(ready()).toBe("False");
    world.request({
      method: "PATCH",
      path: `${PODS}/gated/status`,
      headers: { "content-type": "application/strategic-merge-patch+json" },
      body: { status: { conditions: [{ type, status: "True" }] } },
    });
    world.until("it is ready", () => ready() === "True", 3 * SECOND);
    world.run(15 * SECOND);
    expect(ready()).toBe("True");
  });

  it("reports only a pod's new IP after a brief node outage", () => {
    const node = pod("gated")?.spec.nodeName ?? "";
    const before = pod("gated")?.status.podIP;
    world.do({ type: "power-off", host: node });
    world.run(20 * SECOND);
    world.do({ type: "power-on", host: node });
    world.until("another address", () => ![before, undefined].includes(pod("gated")?.status.podIP));
    world.run(5 * SECOND);
    expect(pod("gated")?.status.podIPs).toEqual([{ ip: pod("gated")?.status.podIP }]);
  });

  it("applies its configuration file, and reports why an invalid one prevents startup", () => {
    const operator = new Operator(world);
    const file = "/var/lib/kubelet/config.yaml";
    const configz = "kubectl get --raw /api/v1/nodes/worker-2/proxy/configz";
    expect(operator.type(configz).screen).toContain('"maxPods":110');
    const restart = (change: string) =>
      operator.type(`ssh worker-2 "sed -i 's/${change}/' ${file} && systemctl restart kubelet"`);
    restart("maxPods: 110/maxPods: 20");
    operator.until("kubectl get node worker-2 -o jsonpath='{.status.capacity.pods}'", "20");
    expect(operator.type(configz).screen).toContain('"maxPods":20');
    restart("pki.ca.crt/pki\\/WRONG.crt");
    operator.until("kubectl get node worker-2", "NotReady");
    expect(operator.type("ssh worker-2 journalctl -u kubelet -n 4").screen).toContain(
      "unable to load client CA file /etc/kubernetes/pki/WRONG.crt",
    );
    restart("WRONG/ca");
    operator.until("kubectl get node worker-2", " Ready");
  });

  it("does not start the kubelet on boot after systemctl disable", () => {
    const operator = new Operator(world);
    operator.type("ssh worker-1 systemctl disable kubelet");
    expect(operator.type("ssh worker-1 systemctl is-enabled kubelet").screen).toBe("disabled\n");
    world.do({ type: "power-off", host: "worker-1" });
    world.do({ type: "power-on", host: "worker-1" });
    world.run(20 * SECOND);
    expect(operator.type("ssh worker-1 systemctl is-active kubelet").screen).toBe("inactive\n");
    operator.type("ssh worker-1 systemctl enable --now kubelet");
    operator.until("kubectl get node worker-1", " Ready");
  });
});

import { describe, expect, it } from "vitest";
import { SECOND } from "../../kernel/time";
import { ClusterHarness } from "../../testing/cluster-harness";
import { Operator } from "../../testing/operator";
import type { ClusterConfig } from "../commands";

const JOINED = "a new control plane instance was created";
const PKI = "/etc/kubernetes/pki";
const ETCDCTL = `etcdctl --cacert ${PKI}/etcd/ca.crt --cert ${PKI}/etcd/server.crt --key ${PKI}/etcd/server.key`;

function setUp(config: Partial<ClusterConfig> = {}) {
  const world = new ClusterHarness({ masters: 3, workers: 1, traffic: 0, workload: "none", ...config });
  const operator = new Operator(world);
  const sh = (line: string): string => operator.type(line, 900).screen;
  const on = (master: number, line: string): string => sh(`ssh master-${master} '${line}'`);
  const joinCommand = (master = 1): string => {
    const key = "$(kubeadm init phase upload-certs --upload-certs | tail -1)";
    return on(master, `kubeadm token create --print-join-command --certificate-key ${key}`).trim();
  };
  const leave = (master: number): void => {
    on(master, "kubeadm reset -f");
    operator.until(`kubectl delete node master-${master}`, "deleted");
  };
  const members = (master = 1): string => on(master, `${ETCDCTL} member list`);
  const voters = (master = 1): number => members(master).match(/, started, .*false/g)?.length ?? 0;
  return { world, operator, sh, on, joinCommand, leave, members, voters };
}

describe("kubeadm join --control-plane", () => {
  it("replaces all three masters in turn, and keeps the cluster's objects", () => {
    const { world, operator, sh, on, joinCommand, leave, voters } = setUp({ cloud: true });
    sh("kubectl create configmap kept");
    for (const master of [1, 2, 3]) {
      const other = (master % 3) + 1;
      leave(master);
      world.run(30 * SECOND);
      expect(voters(other)).toBe(2);
      expect(sh("kubectl get endpoints kubernetes")).not.toContain(`10.0.0.1${master}`);
      expect(on(master, joinCommand(other))).toContain(JOINED);
      expect(voters(master)).toBe(3);
      operator.until("kubectl get endpoints kubernetes", `10.0.0.1${master}`, 30);
    }
    expect(on(3, "kubectl --kubeconfig /etc/kubernetes/admin.conf get cm -o name")).toContain(
      "configmap/kept",
    );
    world.run(30 * SECOND);
    expect(sh("kubectl get nodes").match(/ Ready +control-plane/g)).toHaveLength(3);
    expect(sh("kubectl get pods -n kube-system -l tier=control-plane").match(/1\/1 +Running/g)).toHaveLength(
      15,
    );
  });
});

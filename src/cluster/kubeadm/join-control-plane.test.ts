import { describe, expect, it } from "vitest";
import { formatTime } from "../../shared/time/time";
import { MS, SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { Operator } from "../../testing/harness/operator";
import { PageTerminal } from "../../testing/harness/page-terminal";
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

  it("rejects a missing, malformed, outdated or expired certificate key", () => {
    const { world, operator, sh, on, joinCommand, leave, voters } = setUp();
    leave(3);
    const outdated = joinCommand();
    const join = joinCommand();
    expect(on(3, join.replace(/--certificate-key.*/, ""))).toContain("failure loading certificate for CA");
    expect(on(3, join.slice(0, -2))).toContain("invalid certificate key size 31");
    expect(on(3, outdated)).toContain("cipher: message authentication failed");
    expect(on(3, `ls ${PKI}`)).toBe("");
    expect(sh(`ssh worker-1 ${join}`)).toContain("worker-1 is a worker");
    expect(on(1, "kubeadm token list")).toMatch(/ 1h +2026-01-01T02:\S+ +<none> +Proxy for managing TTL/);
    const secret = "kubectl get secret -n kube-system kubeadm-certs";
    const owner = sh(`${secret} -o jsonpath='{.metadata.ownerReferences[0].name}'`).trim();
    const patch = JSON.stringify({ stringData: { expiration: formatTime(world.now + 5 * SECOND) } });
    sh(`kubectl patch secret -n kube-system ${owner} -p '${patch}'`);
    operator.until(secret, "NotFound", 60);
    expect(on(3, join)).toContain("This Secret might have expired");
    expect(voters()).toBe(2);
  });

  it("uses the version and extraArgs in kubeadm-config, with certificates copied by hand", () => {
    const { sh, on, leave } = setUp();
    on(3, `cp -r ${PKI} /tmp/pki`);
    leave(3);
    const extra = 's/scheduler: {}/scheduler: {extraArgs: [{name: v, value: "2"}]}/';
    const version = "s/kubernetesVersion: .*/kubernetesVersion: v1.36.2/";
    sh(
      `kubectl get cm -n kube-system kubeadm-config -o yaml | sed '${extra};${version}' | kubectl replace -f -`,
    );
    on(3, `cd /tmp/pki; mkdir ${PKI}/etcd; cp ca.* sa.* front-proxy-ca.* ${PKI}; cp etcd/ca.* ${PKI}/etcd`);
    const join = on(1, "kubeadm token create --print-join-command").trim();
    expect(on(3, `${join} --control-plane`)).toContain(JOINED);
    const manifest = on(3, "cat /etc/kubernetes/manifests/kube-scheduler.yaml");
    expect(manifest).toContain("--v=2");
    expect(manifest).toContain("kube-scheduler:v1.36.2");
  });

  it("fails while a dead master is a member, and succeeds after its removal", () => {
    const { world, on, joinCommand, leave, voters } = setUp({ masters: 5 });
    leave(5);
    leave(4);
    world.do({ type: "power-off", host: "master-3" });
    world.run(30 * SECOND);
    const join = joinCommand();
    expect(on(4, join)).toContain(
      "phase etcd-join: error creating local etcd static pod manifest file: etcdserver: unhealthy cluster",
    );
    on(1, `${ETCDCTL} member remove 3`);
    expect(on(4, `kubeadm reset -f; ${join}`)).toContain(JOINED);
    expect(voters()).toBe(3);
  });

  it("leaves an unpromoted learner after a power loss, which a second join takes over", () => {
    const { world, sh, on, joinCommand, leave, members, voters } = setUp();
    leave(3);
    const join = joinCommand();
    const typed = new PageTerminal(world.cluster, "joining").type(`ssh master-3 ${join}`);
    for (let i = 0; i < 3000 && !typed.screen.includes("Announced"); i++) world.run(20 * MS);
    world.do({ type: "power-off", host: "master-3" });
    expect(members()).toMatch(/unstarted, , https:..10.0.0.13:2380, , true/);
    expect(sh("kubectl create configmap written")).toContain("created");
    world.do({ type: "power-on", host: "master-3" });
    world.run(40 * SECOND);
    expect(members()).toMatch(/, started, master-3, .* true/);
    expect(on(3, `${join} --ignore-preflight-errors=all`)).toContain(JOINED);
    expect(voters()).toBe(3);
  });

  it("fails on a wiped follower whose member was not removed", () => {
    const { sh, on, joinCommand, voters } = setUp();
    on(2, "kubeadm reset -f --skip-phases remove-etcd-member; rm -r /var/lib/etcd");
    sh("sleep 10; kubectl delete node master-2");
    expect(on(2, joinCommand())).toContain("error execution phase kubelet-wait-bootstrap");
    expect(voters()).toBe(3);
  });

  it("joins a cluster made by init only if it has a controlPlaneEndpoint", () => {
    const { world, on, joinCommand, voters } = setUp();
    for (const master of [3, 2, 1]) {
      expect(on(master, "kubeadm reset -f")).not.toMatch(/Failed|Unable/);
      world.run(10 * SECOND);
    }
    expect(on(1, "kubeadm init")).not.toContain("--control-plane");
    expect(on(2, joinCommand())).toContain("doesn't have a stable controlPlaneEndpoint address");
    const output = on(1, "kubeadm reset -f; kubeadm init --control-plane-endpoint 10.0.0.10 --upload-certs");
    const join = /kubeadm join.*--certificate-key \w+/.exec(output.replaceAll(/\\\n\s*/g, ""))?.[0];
    expect(on(2, `${join}`)).toContain(JOINED);
    expect(voters(2)).toBe(2);
  });
});

describe("kubeadm reset", () => {
  it("removes only the member in phase remove-etcd-member, and can then run in full", () => {
    const { world, on, voters } = setUp();
    on(3, "kubeadm reset phase remove-etcd-member");
    // The removed member was the leader.
    world.run(5 * SECOND);
    expect(voters()).toBe(2);
    expect(on(3, "ls /etc/kubernetes/manifests")).toContain("etcd.yaml");
    expect(on(3, "kubeadm reset -f")).not.toContain("Failed");
    expect(voters()).toBe(2);
  });

  it("warns and leaves the member if the Node was deleted first, or if etcd refuses", () => {
    const { world, sh, on, voters } = setUp();
    sh("kubectl delete node master-3");
    expect(on(3, "kubeadm reset -f")).toContain('nodes "master-3" not found');
    world.run(15 * SECOND);
    expect(voters()).toBe(3);
    expect(on(2, "kubeadm reset -f")).toContain(
      "Failed to remove etcd member: etcdserver: unhealthy cluster",
    );
  });
});

import { describe, expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { Operator } from "../../testing/harness/operator";

const INSTALL = "apt-get update && apt-get install -y kubeadm=1.36.4-1.1";
const APPLY = "kubeadm upgrade apply -y v1.36.4";
const MANIFESTS = "/etc/kubernetes/manifests";

function setUp(masters: number) {
  const world = new ClusterHarness({ masters, workers: 1, workload: "none" });
  const operator = new Operator(world);
  const on = (host: string, line: string) => operator.type(`ssh ${host} "${line}"`, 900);
  const configure = (component: string, name: string, value: string) =>
    operator.type(
      "kubectl get cm kubeadm-config -n kube-system -o yaml | " +
        `sed 's/ ${component}: .*/ ${component}: {extraArgs: [{name: ${name}, value: "${value}"}]}/'` +
        " | kubectl replace -f -",
    );
  on("master-1", INSTALL);
  return { world, operator, on, configure };
}

describe("kubeadm upgrade with three masters", () => {
  const { world, operator, on, configure } = setUp(3);
  const expiry = (host: string, file = "apiserver") =>
    on(host, `openssl x509 -noout -enddate -in /etc/kubernetes/pki/${file}.crt`).screen;
  const proxy = () => operator.type("kubectl get ds kube-proxy -n kube-system -o wide").screen;

  it("refuses while a master is NotReady, unless that check is ignored", () => {
    world.do({ type: "power-off", host: "master-3" });
    world.run(70 * SECOND);
    const screen = expect.stringContaining("there are NotReady control-planes in the cluster: [master-3]");
    expect(on("master-1", APPLY)).toMatchObject({ code: 1, screen });
    expect(on("master-1", "kubeadm upgrade plan")).toMatchObject({ code: 1, screen });
    const ignoring = `${APPLY} --dry-run --ignore-preflight-errors=ControlPlaneNodesReady`;
    expect(on("master-1", ignoring)).toMatchObject({ code: 0, screen });
    world.do({ type: "power-on", host: "master-3" });
    world.run(40 * SECOND);
  });

  it("regenerates manifests from kubeadm-config, and renews certificates", () => {
    const before = [expiry("master-1"), expiry("master-1", "etcd/server")];
    on(
      "master-1",
      `sed -i 's/    - kube-apiserver/&\\n    - --audit-log-maxage=7/' ${MANIFESTS}/kube-apiserver.yaml`,
    );
    configure("apiServer", "audit-log-maxbackup", "3");
    world.run(40 * SECOND);
    expect(on("master-1", "kubeadm upgrade diff").screen).toMatch(/^- +- --audit-log-maxage=7$/m);
    const { screen } = on("master-1", APPLY);
    expect(screen).toContain("control plane instances [master-2 master-3] have not been upgraded");
    expect(screen).not.toContain("Upgrading etcd");
    expect(on("master-1", `grep -o audit-log.* ${MANIFESTS}/kube-apiserver.yaml`).screen).toBe(
      "audit-log-maxbackup=3\n",
    );
    expect(on("master-1", "grep -r maxage /etc/kubernetes/tmp").code).toBe(0);
    expect(before).not.toContain(expiry("master-1"));
    expect(before).not.toContain(expiry("master-1", "etcd/server"));
  });

  it("upgrades the add-ons after the last master", () => {
    const before = expiry("master-2");
    expect(on("master-2", `${INSTALL} && kubeadm upgrade node --certificate-renewal=false`).code).toBe(0);
    expect(expiry("master-2")).toBe(before);
    expect(proxy()).toContain("kube-proxy:v1.36.3");
    expect(on("master-3", `${INSTALL} && kubeadm upgrade node`).code).toBe(0);
    expect(proxy()).toContain("kube-proxy:v1.36.4");
  });

  it("reports an empty diff on a master that joins after the upgrade", () => {
    world.do({ type: "add-master" });
    world.until("the master has joined", () => world.cluster.masterProcedures.length === 0);
    expect(on("master-4", "kubeadm upgrade diff v1.36.4")).toMatchObject({ code: 0, screen: "" });
  });
});

describe("kubeadm upgrade with one master", () => {
  const { world, operator, on, configure } = setUp(1);

  it("diffs against the cluster's version unless another is given", () => {
    expect(on("master-1", "kubeadm upgrade diff")).toMatchObject({ code: 0, screen: "" });
    expect(on("master-1", "kubeadm upgrade diff v1.36.4").screen).toMatch(/^\+.*kube-apiserver:v1.36.4$/m);
  });

  it("rejects an unknown phase", () => {
    expect(on("master-1", "kubeadm upgrade node phase typo").code).toBe(1);
  });

  it("restores the old manifests if a component does not start", () => {
    configure("scheduler", "no-such-flag", "1");
    expect(on("master-1", APPLY)).toMatchObject({
      code: 1,
      screen: expect.stringContaining("earlier state"),
    });
    expect(on("master-1", `grep -r v1.36.4 ${MANIFESTS}`).code).toBe(1);
    world.run(90 * SECOND);
  });

  it("refuses a kubelet that is four minor versions behind, unless forced", () => {
    const sources = "sed -i s/v1.36/v1.32/ /etc/apt/sources.list.d/kubernetes.list; apt-get update";
    on(
      "worker-1",
      `${sources}; apt-get install -y --allow-downgrades kubelet=1.32.1-1.1; systemctl restart kubelet`,
    );
    world.run(20 * SECOND);
    const screen = expect.stringContaining("too old that have these versions [v1.32.1]");
    expect(on("master-1", APPLY)).toMatchObject({ code: 1, screen });
    expect(on("master-1", `${APPLY} --force --dry-run`)).toMatchObject({ code: 0, screen });
  });

  it.each([
    ["reset", "--dry-run"],
    ["reset", "--cert-dir"],
    ["join", "--dry-run"],
    ["init", "--token-ttl"],
    ["upgrade apply", "phase"],
  ])("reports `kubeadm %s %s` as not simulated", (command, option) => {
    const screen = expect.stringContaining(`${command} ${option} is not simulated`);
    expect(on("master-1", `kubeadm ${command} ${option} preflight`)).toMatchObject({ code: 1, screen });
  });

  it("accepts the flags that allow prereleases", () => {
    const flags = "--allow-release-candidate-upgrades --allow-experimental-upgrades --force --dry-run";
    expect(on("master-1", `${APPLY} ${flags}`).code).toBe(0);
  });

  it("fails the health check if a Job cannot be scheduled, and leaves no Job behind", () => {
    world.do({ type: "stop-component", host: "master-1", component: "kube-scheduler" });
    world.run(30 * SECOND);
    expect(on("master-1", APPLY).screen).toMatch(/ERROR CreateJob.* in 1m0s.*\n.*ERROR StaticPodManifest/);
    world.run(90 * SECOND);
    expect(operator.type("kubectl get jobs,pods -n kube-system").screen).not.toContain(
      "upgrade-health-check",
    );
  });
});

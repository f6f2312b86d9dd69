import { describe, expect, it } from "vitest";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const EXPIRED =
  "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time";
const PKI = "/etc/kubernetes/pki";
const RESTART = "crictl stop $(crictl ps -q --name kube-apiserver)";

function begin() {
  const world = new ClusterHarness({ masters: 1, workers: 1 });
  const { cluster } = world;
  const operator = new Operator(world);
  const type = (line: string): string => operator.type(line, 900).screen;
  return {
    world,
    cluster,
    type,
    onMaster: (line: string) => type(`ssh master-1 '${line}'`),
    expire: (on: boolean) =>
      cluster.apply({ type: "fault", fault: "certificate-expired", target: "master-1", on }),
    faults: () => cluster.kernel.faults.active.map(({ fault }) => fault),
  };
}

describe("an expired API server certificate", () => {
  it("is rejected by verifying clients until it is renewed and the server restarts", () => {
    const { world, type, onMaster, expire, faults } = begin();
    expire(true);
    expect(type("sleep 60; kubectl get nodes")).toContain(`Unable to connect to the server: ${EXPIRED}`);
    expect(type("kubectl get nodes --insecure-skip-tls-verify")).toContain("worker-1");
    expect(type("ssh worker-1 journalctl -u kubelet")).toContain(EXPIRED);
    expect(world.get("/api").error).toContain(EXPIRED);
    expect(onMaster("crictl logs $(crictl ps -q --name kube-scheduler)")).toContain(EXPIRED);
    expect(onMaster(`curl --cacert ${PKI}/ca.crt https://10.0.0.10:6443`)).toContain(
      "(60) SSL certificate problem: certificate has expired",
    );
    expect(onMaster("curl -sk https://10.0.0.10:6443/livez")).toContain("ok");
    expect(onMaster("openssl s_client -connect 10.0.0.10:6443")).toContain("10 (certificate has expired)");
    expect(onMaster("kubeadm certs check-expiration")).toMatch(/\napiserver +Jan 01, 2026 .* <invalid> +ca/);
    expect(onMaster("kubeadm certs renew all --config none")).toContain("unable to read config");
    onMaster("kubeadm config print init-defaults > c; kubeadm certs renew all --config c");
    expect(faults()).toEqual(["certificate-expired"]);
    onMaster(RESTART);
    expect(type("sleep 90; kubectl run a --image nginx; sleep 30; kubectl get pod a")).toContain("Running");
    expect(faults()).toEqual([]);
  });

  it("persists across a power cut, and is renewed by clearing the fault", () => {
    const { cluster, type, expire, faults } = begin();
    expire(false);
    expect(type("kubectl get nodes")).toContain("Ready");
    expire(true);
    cluster.apply({ type: "power-off", host: "master-1" });
    cluster.apply({ type: "power-on", host: "master-1" });
    expect(type("sleep 60; kubectl get nodes")).toContain(EXPIRED);
    expire(false);
    expect(type("sleep 60; kubectl get nodes")).toContain("Ready");
    expect(faults()).toEqual([]);
  });

  it("can be created with openssl", () => {
    const { type, onMaster, faults } = begin();
    onMaster(`cd ${PKI}; openssl req -new -key apiserver.key -subj /CN=kube-apiserver -out r`);
    onMaster(
      `cd ${PKI}; openssl x509 -req -in r -CA ca.crt -CAkey ca.key -days 0 -out apiserver.crt; ${RESTART}`,
    );
    expect(type("sleep 30; kubectl get nodes")).toContain(EXPIRED);
    expect(faults()).toEqual(["certificate-expired"]);
  });

  it("does not affect connections opened before it expired", () => {
    const { type, onMaster, faults } = begin();
    onMaster(`printf "kind: ClusterConfiguration\\ncertificateValidityPeriod: 2m\\n" > c`);
    onMaster(`kubeadm certs renew apiserver --config=c; ${RESTART}`);
    expect(type("sleep 60; kubectl get nodes")).toContain("Ready");
    expect(type("sleep 130; kubectl get nodes")).toContain(EXPIRED);
    expect(type("ssh worker-1 journalctl -u kubelet")).not.toContain(EXPIRED);
    expect(faults()).toEqual(["certificate-expired"]);
  });
});

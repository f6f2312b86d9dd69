/** Disaster recovery: restores etcd's data on the masters' disks, from the operator's terminal. */
import { describe, expect, it } from "vitest";
import { compareText } from "../../shared/text/compare";
import { SECOND } from "../../machine/kernel/time";
import type { ShellInput } from "../../tools/terminal/terminal";
import { actualReady } from "../../testing/harness/actual-ready";
import { Cluster } from "../cluster";
import { Invariants } from "../../testing/harness/invariants/invariants";
import { masterIp } from "../topology";

/** A cluster, and the operator's terminal. */
class TerminalHarness {
  readonly cluster: Cluster;
  readonly invariants: Invariants;
  readonly masters: readonly string[];
  /** The last command's stdout and stderr. */
  out = "";
  code: number | undefined;
  #line = "";
  #steps = 0;

  constructor(masters: number) {
    const config = { seed: 4, masters, workers: 2, cloud: false, workload: "web", traffic: 0 } as const;
    this.cluster = new Cluster(config);
    this.cluster.boot();
    this.invariants = new Invariants(this.cluster);
    this.masters = Array.from({ length: masters }, (_, i) => `master-${i + 1}`);
  }

  type(line: string): void {
    this.#line = `${this.#line}x`;
    this.out = "";
    this.code = undefined;
    this.cluster.machines.terminals.listen(this.#line, {
      output: (_stream, text) => void (this.out += text),
      edit: () => {},
      exit: (code) => void (this.code = code),
    });
    this.#apply({ type: "shell", id: this.#line, session: "1", line, width: 100 });
  }

  input(input: ShellInput): void {
    this.out = "";
    this.#apply({ type: "shell-input", id: this.#line, input });
  }

  run(line: string, seconds = 60): string {
    this.type(line);
    this.until(() => this.code !== undefined, seconds);
    return this.out;
  }

  /** Runs a command and asserts that it succeeds. */
  must(line: string): string {
    this.run(line);
    expect([line, this.out, this.code]).toEqual([line, this.out, 0]);
    return this.out;
  }

  until(done: () => boolean, seconds = 120): void {
    const { kernel } = this.cluster;
    const limit = kernel.now + seconds * SECOND;
    while (!done()) {
      expect(kernel.now, this.out).toBeLessThan(limit);
      kernel.step();
      if (this.#steps++ % 20 === 0) this.invariants.check();
    }
  }

  wait(seconds: number): void {
    const end = this.cluster.kernel.now + seconds * SECOND;
    this.until(() => this.cluster.kernel.now >= end, seconds + 1);
  }

  power(type: "power-off" | "power-on"): void {
    for (const host of this.masters) this.#apply({ type, host });
  }

  processes(host: string): string[] {
    return [...this.cluster.kernel.network.host(host).processes.keys()].toSorted(compareText);
  }

  /** True if the cluster matches the snapshot and its pods are actually running. */
  recovered(): boolean {
    const { recorded } = this.cluster;
    const names = new Set([...recorded.deployments.values()].map((d) => d.metadata.name));
    if (!names.has("web") || names.has("later") || !recorded.workloadsReady()) return false;
    return recorded.podsReady() === actualReady(this.cluster) && recorded.nodesReady() > 2;
  }

  #apply(command: Parameters<Cluster["apply"]>[0]): void {
    expect(this.cluster.apply(command)).toEqual({ ok: true, value: undefined });
  }
}

/** A cluster that has a snapshot on every master, and has changed since. */
function withSnapshot(masters: number): TerminalHarness {
  const harness = new TerminalHarness(masters);
  harness.must(`source etcd.env; ETCDCTL_ENDPOINTS=${masterIp(1)}:2379 etcdctl snapshot save snap.db`);
  harness.must("kubectl delete deployment web; kubectl create deployment later --image=nginx:1.28");
  for (const master of harness.masters) harness.must(`scp snap.db ${master}:`);
  harness.until(() => harness.cluster.recorded.workloadsReady());
  harness.wait(30);
  return harness;
}

describe("etcd restore", () => {
  it("works in place on three masters, and survives an immediate power cut", () => {
    const harness = withSnapshot(3);
    const cluster = harness.masters.map((m, i) => `${m}=https://${masterIp(i + 1)}:2380`).join(",");
    for (const master of harness.masters)
      harness.must(`ssh ${master} 'mkdir m; mv /etc/kubernetes/manifests/*.yaml m/'`);
    harness.wait(25);
    expect(harness.must("ssh master-2 crictl ps | grep -v 'coredns\\|kube-proxy'")).toMatch(
      /^CONTAINER .*NAMESPACE\n$/,
    );
    harness.until(() =>
      harness.masters.every(
        (m) => harness.processes(m).join() === "containerd,kube-proxy,kubelet,policy-agent,sshd",
      ),
    );
    for (const [i, master] of harness.masters.entries()) {
      harness.must(`ssh ${master} mv /var/lib/etcd /var/lib/etcd.old`);
      const out = harness.must(
        `ssh ${master} etcdutl snapshot restore snap.db --name ${master} --initial-cluster ${cluster} ` +
          `--initial-advertise-peer-urls https://${masterIp(i + 1)}:2380 --data-dir /var/lib/etcd ` +
          "--initial-cluster-token again --bump-revision 1000000 --mark-compacted",
      );
      expect(out).toContain("\tinfo\tsnapshot/v3_snapshot.go:333\trestored snapshot\t");
    }
    harness.power("power-off");
    harness.wait(5);
    harness.power("power-on");
    harness.wait(10);
    for (const master of harness.masters)
      harness.must(`ssh ${master} 'mv m/*.yaml /etc/kubernetes/manifests/'`);
    harness.until(() => harness.recovered(), 300);
    expect(harness.cluster.recorded.revision).toBeGreaterThan(1_000_000);
    expect(harness.must("etcdctl member list")).toMatch(
      /^1, started, master-1, .*\n2, started, master-2, .*\n3, started, master-3, /,
    );
    harness.power("power-off");
    harness.wait(5);
    harness.power("power-on");
    harness.until(() => harness.recovered(), 300);
    expect(harness.invariants.violations).toEqual([]);
    const { history, kernel } = harness.cluster;
    expect(Cluster.replay(history, kernel.now).hash()).toBe(harness.cluster.hash());
  });

  it("works on one master with a new data directory and a control plane restart", () => {
    const harness = withSnapshot(1);
    harness.must("ssh master-1 etcdutl snapshot restore snap.db --data-dir /var/lib/etcd-restored");
    const manifests = "/etc/kubernetes/manifests";
    harness.must(
      `ssh master-1 'sed -i "s#path: /var/lib/etcd\\$#path: /var/lib/etcd-restored#" ${manifests}/etcd.yaml; ` +
        `mkdir m; mv ${manifests}/kube-*.yaml m/'`,
    );
    harness.until(() => !harness.processes("master-1").includes("kube-apiserver"));
    harness.must(`ssh master-1 'mv m/*.yaml ${manifests}/'`);
    harness.until(() => harness.processes("master-1").includes("kube-apiserver"));
    for (const node of ["master-1", "worker-1", "worker-2"])
      harness.must(`ssh ${node} systemctl restart kubelet`);
    harness.until(() => harness.recovered(), 300);
    expect(harness.must("ssh master-1 ls /var/lib")).toBe("containerd\netcd\netcd-restored\nkubelet\n");
    expect(harness.invariants.violations).toEqual([]);
  });

  it("a member that lost its data refuses to bootstrap again", () => {
    const harness = new TerminalHarness(3);
    harness.must("ssh master-3 'mv /etc/kubernetes/manifests/etcd.yaml .; sleep 30; rm -rf /var/lib/etcd'");
    harness.must("ssh master-3 mv etcd.yaml /etc/kubernetes/manifests/");
    const log = (): string => harness.run("ssh master-3 cat /var/log/pods/kube-system_etcd-*/etcd/*.log");
    harness.wait(60);
    expect(log()).toContain("member 3 has already been bootstrapped");
    expect(harness.invariants.violations).toEqual([]);
  });
});

describe("ssh", () => {
  it("opens an interactive remote shell, in which Ctrl+C interrupts commands", () => {
    const harness = new TerminalHarness(1);
    harness.type("ssh worker-1");
    harness.wait(1);
    expect(harness.out).toBe("root@worker-1:~# ");
    const typed = (text: string, seconds = 1): string => {
      harness.input({ kind: "text", text });
      harness.wait(seconds);
      return harness.out;
    };
    expect(typed("cd /etc; hostname | tr a-z A-Z")).toBe("WORKER-1\nroot@worker-1:/etc# ");
    expect(typed("etcdctl version")).toBe(
      "bash: etcdctl: command not found\nIt is installed on the workstation: type exit\nroot@worker-1:/etc# ",
    );
    expect(typed("cat")).toBe("");
    expect(typed("echoed")).toBe("echoed\n");
    harness.input({ kind: "interrupt" });
    harness.wait(1);
    expect(harness.out).toBe("root@worker-1:/etc# ");
    expect(typed("cat > kubernetes/manifests/edge.yaml <<END")).toBe("> ");
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "edge" } };
    typed(JSON.stringify({ ...pod, spec: { containers: [{ name: "edge", image: "nginx:1.28" }] } }));
    expect(typed("END")).toBe("root@worker-1:/etc# ");
    typed("echo 'kind: Pod' > kubernetes/manifests/none.yaml");
    harness.wait(25);
    expect(typed("exit 3")).toBe("logout\nConnection to worker-1 closed.\n");
    expect(harness.code).toBe(3);
    expect(harness.must("kubectl get pods edge-worker-1 -o name")).toBe("pod/edge-worker-1\n");
    harness.must("ssh worker-1 rm /etc/kubernetes/manifests/edge.yaml");
    harness.wait(40);
    expect(harness.run("kubectl get pods edge-worker-1")).toContain("NotFound");
  });

  it("forwards a remote command's input, output and exit code", () => {
    const harness = new TerminalHarness(1);
    expect(harness.must("echo one | ssh master-1 'cat > f; cat f f' | wc -l")).toBe("2\n");
    expect(
      harness.must("ssh master-1 crictl logs $(ssh master-1 crictl ps -q --name etcd) | head -1"),
    ).toContain('"msg":"configuring peer listeners"');
    expect(harness.must("ssh master-1 kubectl get nodes -o name")).toContain("node/worker-1\n");
    expect(
      harness.must("scp master-1:/etc/kubernetes/manifests/etcd.yaml . >/dev/null; head -2 etcd.yaml"),
    ).toBe("apiVersion: v1\nkind: Pod\n");
    harness.run("ssh master-1 'ls /nosuch'");
    expect([harness.out, harness.code]).toEqual([
      "ls: cannot access '/nosuch': No such file or directory\n",
      2,
    ]);
  });

  const cannot = "ssh: connect to host worker-1 port 22:";
  it.each<[string, (harness: TerminalHarness) => void, string, string]>([
    [
      "with an unknown hostname",
      () => {},
      "ssh nowhere",
      "ssh: Could not resolve hostname nowhere: Name or service not known\n" +
        "The machines of this cluster: master-1, worker-1, worker-2",
    ],
    [
      "that does not accept the user",
      () => {},
      "ssh -o BatchMode=yes joe@worker-1",
      "joe@worker-1: Permission denied (publickey,password).",
    ],
    [
      "without sshd",
      (d) => void d.must("ssh worker-1 systemctl stop sshd || true"),
      "ssh worker-1",
      `${cannot} Connection refused`,
    ],
    [
      "that is powered off",
      (d) => void d.cluster.apply({ type: "power-off", host: "worker-1" }),
      "ssh worker-1",
      `${cannot} Connection timed out`,
    ],
    [
      "behind a network partition",
      (d) => void d.cluster.apply({ type: "cut", a: "worker-1", b: "*", direction: "both" }),
      "ssh -o ConnectTimeout=5 worker-1 ls",
      `${cannot} Connection timed out`,
    ],
  ])("fails for a machine %s", (_name, before, line, message) => {
    const harness = new TerminalHarness(1);
    before(harness);
    harness.run(line, 200);
    expect([harness.out, harness.code]).toEqual([`${message}\n`, 255]);
  });

  it("rejects other protocols without writing to the disk", () => {
    const harness = new TerminalHarness(1);
    const curl = "curl -s http://10.0.1.1:22/etc/kubernetes/manifests/x.yaml; echo $?";
    expect(harness.run(curl)).toMatch(/^(?:52|56)\n$/);
    expect(harness.must("ssh worker-1 ls /etc/kubernetes/manifests")).toBe("");
  });

  it.each([
    [{ type: "power-off", host: "worker-1" }, "Timeout, server worker-1 not responding.\n"],
    [
      { type: "crash-process", host: "worker-1", process: "sshd" },
      "Connection to worker-1 closed by remote host.\n",
    ],
  ] as const)("disconnects the session after the command %j", (command, message) => {
    const harness = new TerminalHarness(1);
    harness.type("ssh worker-1 sleep 1000");
    harness.wait(1);
    expect(harness.processes("worker-1")).toContain("sleep-1");
    harness.cluster.apply(command);
    harness.until(() => harness.code !== undefined, 100);
    expect([harness.out, harness.code]).toEqual([message, 255]);
    expect(harness.processes("worker-1")).not.toContain("sleep-1");
  });
});

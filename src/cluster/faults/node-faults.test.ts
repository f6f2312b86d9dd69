import { describe, expect, it } from "vitest";
import type { FaultName } from "../../shared/contracts/faults";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const NODE = "worker-1";
const FULL = "No space left on device";

function lab(workers = 1) {
  const world = new ClusterHarness({
    masters: 1,
    workers,
    cloud: false,
    workload: workers > 1 ? "web" : "none",
  });
  const { kernel, recorded } = world.cluster;
  const terminal = new PageTerminal(world.cluster, "test");
  const wait = (seconds: number): void => world.run(seconds * SECOND);
  const sh = (line: string): string => {
    const typed = terminal.type(line);
    typed.finish(400);
    return typed.screen;
  };
  const ssh = (line: string): string => sh(`ssh ${NODE} '${line}'`);
  wait(40);
  return {
    world,
    wait,
    sh,
    ssh,
    fault: (fault: FaultName, on: boolean, target = NODE) => world.do({ type: "fault", fault, target, on }),
    faults: () => kernel.faults.active.map(({ fault }) => fault),
    isOn: () => kernel.network.hosts.get(NODE)?.powered,
    condition: (type: string) =>
      recorded.nodes.get(NODE)?.status.conditions?.find((one) => one.type === type),
    status: (name: string) => recorded.pods.get(`default/${name}`)?.status,
    run(name: string, script = "", spec = {}, container = {}): void {
      const containers = [
        { name, image: "busybox:1.37", args: ["sh", "-c", `${script}\nsleep 9999`], ...container },
      ];
      const pod = {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name },
        spec: { nodeName: NODE, containers, ...spec },
      };
      expect(sh(`printf %s '${JSON.stringify(pod)}' | kubectl apply -f -`)).toContain("created");
    },
    configure(lines: string): void {
      ssh(`echo "${lines}" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet`);
      wait(10);
    },
  };
}

describe("a full disk", () => {
  it("removes images, then evicts pods in order; DiskPressure lasts five more minutes", () => {
    const { sh, ssh, run, wait, fault, faults, condition, status } = lab();
    sh("kubectl create priorityclass high --value=10");
    run("modest", "fallocate -l 3G /f", {}, { resources: { requests: { "ephemeral-storage": "4Gi" } } });
    run("high", "fallocate -l 2G /f", { priorityClassName: "high" });
    run("small");
    run("large", "fallocate -l 1G /f");
    wait(20);
    fault("disk-full", true);
    wait(60);
    const evicted = sh("kubectl get events --field-selector reason=Evicted --sort-by=.lastTimestamp");
    expect(evicted.match(/(?<=pod\/)\w+/g)).toEqual(["large", "small", "high", "modest"]);
    expect(status("large")?.message).toMatch(
      /^The node was low on resource: ephemeral-storage.* large was using/,
    );
    expect(ssh("crictl images")).not.toMatch(/etcd|busybox/);
    expect(ssh("crictl images")).toMatch(/kube-proxy/);
    expect(sh(`kubectl describe node ${NODE}`)).toContain("disk-pressure:NoSchedule");
    expect(ssh("echo a > /a; df -h /")).toMatch(/No space left on device[^]* 0 +100%/);
    expect(ssh("du -xh --max-depth=1 /var | sort -h | tail -2")).toMatch(/G\t\/var\/log\n/);
    expect(ssh("find / -xdev -type f -size +1G")).toBe("/var/log/debug.log\n");
    expect(ssh("ls -lhS /var/log | head -2")).toMatch(/ 100G .*debug.log/);
    expect(ssh("rm /var/log/debug.log; echo a > /a")).toBe("");
    expect(faults()).toEqual([]);
    run("late");
    wait(280);
    expect(status("late")?.message).toBe("Pod was rejected: The node had condition: [DiskPressure]. ");
    expect(condition("DiskPressure")?.status).toBe("True");
    wait(35);
    expect(condition("DiskPressure")?.status).toBe("False");
  });

  it("results from the common ways to fill a disk, but not from a sparse file", () => {
    const { ssh, fault, faults } = lab();
    for (const line of [
      "fallocate -l 95G /a; fallocate -l 95G /b",
      "fallocate -l 60GiB /a; echo more >> /a; echo more | tee -a /a; cp /a /b",
      "dd if=/dev/zero of=/a bs=1M",
      "while dd if=/dev/zero of=/a bs=1G count=40 oflag=append conv=notrunc; do :; done",
      ...[
        "yes >>",
        "cat /dev/zero >",
        "head -c 9G /dev/urandom >",
        "dd if=/dev/zero bs=1M count=9000 >>",
      ].map((writer) => `fallocate -l 97G /a; ${writer} /b`),
    ]) {
      expect(ssh(`rm -f /a /b; ${line}`), line).toContain(FULL);
      expect(ssh("df /"), line).toContain("100%");
      expect(faults()).toEqual(["disk-full"]);
      fault("disk-full", false);
      expect(faults()).toEqual([]);
    }
    expect(ssh("truncate -s 1T /hole; du /hole")).toBe("0\t/hole\n");
  });

  it("is cleared when its machine is removed", () => {
    const { world, fault, faults } = lab();
    fault("disk-full", true);
    world.do({ type: "remove-worker", host: NODE });
    expect(faults()).toEqual([]);
  });

  it.each(["/f", "/v/f"])("evicts only the pod that filled it through %s", (path) => {
    const { run, wait, status, faults } = lab();
    run("other");
    run(
      "hog",
      `fallocate -l 90G ${path}`,
      { volumes: [{ name: "v", emptyDir: {} }] },
      { volumeMounts: [{ name: "v", mountPath: "/v" }] },
    );
    wait(60);
    expect([status("hog")?.reason, status("other")?.phase, faults()]).toEqual(["Evicted", "Running", []]);
  });

  it("follows the kubelet's configured thresholds, even after a reboot", () => {
    const { ssh, run, wait, status, configure, condition } = lab();
    configure("evictionSoft: {nodefs.available: 60Gi}\nevictionSoftGracePeriod: {nodefs.available: 1m}");
    run("one");
    wait(10);
    ssh("fallocate -l 50G /a; reboot");
    wait(50);
    expect([condition("DiskPressure")?.status, status("one")?.phase]).toEqual(["True", "Running"]);
    wait(50);
    expect(status("one")?.reason).toBe("Evicted");
  });
});

it.each([
  ["kill -STOP $(pidof containerd)", "kill -CONT $(pidof containerd)", "DeadlineExceeded"],
  ["systemctl kill -s SIGSTOP containerd", "systemctl restart containerd", "FATA[0010]"],
  ["systemctl stop containerd", "systemctl start containerd", "Unavailable"],
])("a node becomes NotReady after `%s`, and recovers after `%s`", (breakCommand, fixCommand, error) => {
  const { sh, ssh, run, wait, condition, status } = lab();
  run("old");
  wait(15);
  ssh(breakCommand);
  run("new");
  sh("kubectl delete pod old --wait=false --grace-period=1");
  wait(25);
  expect(condition("Ready")?.status).toBe("True");
  wait(7);
  expect(condition("Ready")?.message).toBe("container runtime is down");
  expect(ssh("crictl ps")).toContain(error);
  wait(160);
  expect(condition("Ready")?.message).toMatch(
    /^\[container runtime is down, PLEG is not healthy: .* active 3m/,
  );
  const code = error === "Unavailable" ? error : "DeadlineExceeded";
  expect(sh("kubectl get events --field-selector reason=ContainerGCFailed")).toContain(`code = ${code}`);
  ssh(fixCommand);
  wait(25);
  expect([condition("Ready")?.status, status("new")?.phase, status("old")]).toEqual([
    "True",
    "Running",
    undefined,
  ]);
});

describe("a shutdown", () => {
  it.each(["shell", "command"])(
    "terminates pods, which are replaced immediately (triggered by %s)",
    (way) => {
      const { sh, ssh, run, wait, fault, faults, configure, condition, status, isOn } = lab(2);
      run("deaf");
      wait(10);
      if (way === "shell") configure("shutdownGracePeriod: 30s\nshutdownGracePeriodCriticalPods: 10s");
      if (way === "shell") expect(ssh("shutdown -h now")).toBe("");
      else fault("shutdown", true);
      wait(1);
      expect([condition("Ready")?.message, faults()]).toEqual(["node is shutting down", ["shutdown"]]);
      run("late");
      wait(35);
      expect([status("deaf")?.reason, status("late")?.reason, isOn(), faults()]).toEqual([
        "Terminated",
        "NodeShutdown",
        false,
        [],
      ]);
      expect(sh("kubectl get pods -o wide").match(/1\/1 +Running.*worker-2/g)).toHaveLength(3);
      fault("shutdown", false);
      wait(60);
      expect([condition("Ready")?.status, status("deaf")?.phase]).toEqual(["True", "Failed"]);
      expect(ssh("crictl ps")).toContain("kube-proxy");
    },
  );

  it("does not notify the cluster without a grace period, and can be delayed or canceled", () => {
    const { ssh, run, wait, status, isOn } = lab();
    run("one");
    expect(ssh("shutdown soon; shutdown; shutdown -c")).toMatch(/^Failed to parse.*\nShutdown scheduled for/);
    wait(70);
    expect(ssh("reboot")).toBe(`Connection to ${NODE} closed by remote host.\n`);
    wait(30);
    ssh("shutdown -h +1");
    wait(65);
    expect([isOn(), status("one")?.phase]).toEqual([false, "Running"]);
  });

  it("lets the only master restart its control plane afterward", () => {
    const { sh, wait, fault } = lab();
    fault("shutdown", true, "master-1");
    fault("shutdown", false, "master-1");
    wait(150);
    expect(sh("kubectl get pods -n kube-system").match(/master-1 +1\/1 +Running +1 /g)).toHaveLength(4);
  });
});

it("while the registry is down, only pods that need a pull wait", () => {
  const { sh, run, wait, fault, status } = lab();
  run("old");
  wait(15);
  fault("registry-outage", true, "");
  run("cached");
  run("always", "", {}, { imagePullPolicy: "Always" });
  run("other", "", {}, { image: "alpine:3.21" });
  const phases = () => ["old", "cached", "always", "other"].map((name) => status(name)?.phase);
  wait(20);
  expect(phases()).toEqual(["Running", "Running", "Pending", "Pending"]);
  expect(sh("kubectl describe pod other")).toContain("503 Service Unavailable");
  fault("registry-outage", false, "");
  wait(60);
  expect(new Set(phases())).toEqual(new Set(["Running"]));
});

import { describe, expect, test } from "vitest";
import { selectControllers } from "../../kubernetes/controllers/selection";
import { TunedCluster } from "../../testing/harness/tuned-cluster";
import { parseHeartbeat } from "./kubelet-heartbeat";

const MANAGER = "kube-controller-manager";
const ready = (field: string): string =>
  `kubectl get no worker-1 -o jsonpath='{.status.conditions[?(@.type=="Ready")].${field}}'`;
const lease = (name: string, field: string, namespace = "kube-system"): string =>
  `kubectl get lease -n ${namespace} ${name} -o jsonpath='{.spec.${field}}'`;
/** The number of different outputs in 12 samples, 2 s apart. */
const distinct = (tuned: TunedCluster, line: string): number =>
  new Set(Array.from({ length: 12 }, () => tuned.sh(`sleep 2; ${line}`))).size;

test.each([
  ["5s", "Unknown"],
  ["10m", "True"],
])("with a grace of 20 s and a monitor period of %s, Ready is %s after 30 s", (period, status) => {
  const tuned = new TunedCluster();
  tuned.addFlags(MANAGER, "--node-monitor-grace-period", "20s", `--node_monitor_period=${period}`);
  tuned.world.cluster.apply({ type: "power-off", host: "worker-1" });
  expect(tuned.sh(`sleep 30; ${ready("status")}`)).toBe(status);
});

test("the API server applies its toleration defaults and event TTL", () => {
  const tuned = new TunedCluster();
  tuned.addFlags(
    "kube-apiserver",
    "--default-not-ready-toleration-seconds=20",
    "--default-unreachable-toleration-seconds=30",
    "--event-ttl=1m",
  );
  expect(tuned.sh("kubectl run a --image=nginx -o jsonpath='{..tolerationSeconds}'")).toBe("20 30");
  expect(tuned.sh("sleep 30; kubectl get events")).toContain("pod/a");
  expect(tuned.sh("sleep 90; kubectl get events")).not.toContain("pod/a");
});

test.each([
  [1, "1"],
  [0, "3"],
])("a pod GC threshold of %d keeps %s of 3 finished pods", (threshold, kept) => {
  const tuned = new TunedCluster();
  tuned.addFlags(MANAGER, `--terminated-pod-gc-threshold=${threshold}`);
  tuned.sh("for n in a b c; do kubectl run $n --image=busybox --restart=Never -- true; done; sleep 60");
  expect(tuned.sh("kubectl get po -o name | wc -l")).toBe(kept);
});

test("a disabled ReplicaSet controller creates no pods", () => {
  const tuned = new TunedCluster();
  tuned.addFlags(MANAGER, "--controllers=-replicaset");
  tuned.sh("kubectl create deployment a --image=nginx; sleep 30");
  expect(tuned.sh("kubectl get rs,po -o name")).toMatch(/^replicaset\S+$/);
});

test.each([
  ["*", "token-cleaner-controller", false],
  ["*,tokencleaner", "token-cleaner-controller", true],
  ["job,-job-controller", "job-controller", true],
  ["-job", "ttl-controller", false],
  ["*,-route", "ttl-controller", true],
])("--controllers=%s runs %s: %s", (list, controller, runs) => {
  const selected = selectControllers(list.split(","));
  expect(selected.ok ? selected.value.some(({ name }) => name === controller) : selected.error).toBe(runs);
});

describe.each([MANAGER, "kube-scheduler", "cloud-controller-manager"])("%s", (name) => {
  test("uses its lease duration, retry period and renew deadline", () => {
    const tuned = new TunedCluster();
    tuned.addFlags(
      name,
      "--leader-elect-lease-duration=200s",
      "--leader-elect-renew-deadline=100s",
      "--leader-elect-retry-period=12s",
    );
    expect(tuned.sh(lease(name, "leaseDurationSeconds"))).toBe("200");
    expect(distinct(tuned, lease(name, "renewTime"))).toBeLessThan(4);
    const process = tuned.world.cluster.kernel.network.hosts.get("master-1")?.processes.get(name);
    tuned.sh("ssh master-1 sudo rm /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 90");
    expect(process?.alive).toBe(true);
    tuned.sh("sleep 90");
    expect(process?.alive).toBe(false);
  });

  test("leads without a lease under --leader-elect=false", () => {
    const tuned = new TunedCluster();
    tuned.addFlags(name, "--leader-elect=false");
    tuned.sh(
      `kubectl delete lease -n kube-system ${name}; kubectl create deployment a --image=nginx; sleep 30`,
    );
    expect(tuned.sh(lease(name, "renewTime"))).toContain("NotFound");
    expect(tuned.sh("kubectl get po")).toContain("Running");
  });
});

test.each([
  ["--node-monitor-period=20", 'flag: time: missing unit in duration "20"'],
  ["--node-monitor-period=0", "is not simulated"],
  ["--terminated-pod-gc-threshold=x", "strconv.ParseInt"],
  ["--leader-elect=x", "strconv.ParseBool"],
  ["--controllers=-foo", "is not in the list of known controllers"],
  ["--leader-elect-lease-duration=5s", "panic: leaseDuration must be greater than renewDeadline"],
])("the controller manager logs an error for the invalid flag %s", (flag, message) => {
  const tuned = new TunedCluster();
  tuned.addFlags(MANAGER, flag);
  expect(tuned.sh(`kubectl logs -n kube-system ${MANAGER}-master-1`)).toContain(message);
});

test("the kubelet uses its lease duration and status frequency, and the flag overrides the file", () => {
  const tuned = new TunedCluster();
  const append = (line: string, file = "/var/lib/kubelet/config.yaml"): string =>
    tuned.sh(`ssh worker-1 'echo "${line}" | sudo tee -a ${file}; sudo systemctl restart kubelet'; sleep 10`);
  append("nodeLeaseDurationSeconds: 8");
  append("nodeStatusUpdateFrequency: 2s");
  expect(tuned.sh(lease("worker-1", "leaseDurationSeconds", "kube-node-lease"))).toBe("8");
  expect(distinct(tuned, lease("worker-1", "renewTime", "kube-node-lease"))).toBeGreaterThan(8);
  expect(distinct(tuned, ready("lastHeartbeatTime"))).toBeGreaterThan(8);
  append("KUBELET_EXTRA_ARGS=--node-status-update-frequency=20s", "/etc/default/kubelet");
  expect([2, 3]).toContain(distinct(tuned, ready("lastHeartbeatTime")));
});

test.each([
  [{ nodeLeaseDurationSeconds: -1 }, "", "must be greater than 0"],
  [{ nodeLeaseDurationSeconds: "8s" }, "", "cannot unmarshal string"],
  [{ nodeStatusUpdateFrequency: 4 }, "", "cannot unmarshal number"],
  [{}, "4", "missing unit"],
])("the kubelet rejects the configuration %j with the flag value %j", (file, flag, message) => {
  expect(parseHeartbeat(file, flag)).toEqual({ ok: false, error: expect.stringContaining(message) });
});

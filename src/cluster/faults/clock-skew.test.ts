import { describe, expect, it } from "vitest";
import { Operator } from "../../testing/harness/operator";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const DAY = 86_400;

function begin(masters = 1) {
  const world = new ClusterHarness({ masters, workers: 1 });
  const operator = new Operator(world);
  const type = (line: string): string => operator.type(line, 900).screen.trim();
  return {
    world,
    type,
    on: (host: string, line: string) => type(`ssh ${host} '${line}'`),
    skew: (target: string, seconds: number) =>
      world.do({ type: "fault", fault: "clock-skew", target, on: seconds !== 0, seconds }),
    wrong: () => world.cluster.kernel.faults.active.map(({ target }) => target),
  };
}

describe("clock skew", () => {
  it("lasts until reboot when set with date, and persists when set by the fault", () => {
    const { world, type, on, skew, wrong } = begin();
    const dayAfterBoot = (): string => {
      world.do({ type: "power-off", host: "worker-1" });
      world.do({ type: "power-on", host: "worker-1" });
      return type("sleep 20; ssh worker-1 date +%F");
    };
    for (const [args, day] of [
      ['-s "+2 days"', "2026-01-03"],
      ["--set=2012-04-19", "2012-04-19"],
      ["060712002030", "2030-06-07"],
      ["-s 9999-01-01", "2030-06-07"],
    ])
      expect(on("worker-1", `sudo date ${args} &> /dev/null; date +%F`)).toBe(day);
    expect([wrong(), type("date +%F")]).toEqual([["worker-1"], "2026-01-01"]);
    expect([dayAfterBoot(), wrong()]).toEqual(["2026-01-01", []]);
    skew("worker-1", DAY);
    expect(dayAfterBoot()).toBe("2026-01-02");
    type('ssh worker-1 sudo date -s "@$(date +%s)"');
    expect(wrong()).toEqual([]);
  });

  it.each([
    [2, "2026-01-03"],
    [-2, "2025-12-30"],
  ])("shifts a worker's timestamps by %i days without affecting its timers", (days, day) => {
    const { type, skew } = begin();
    skew("worker-1", days * DAY);
    const readinessProbe = { exec: { command: ["true"] }, initialDelaySeconds: 40 };
    const container = {
      name: "a",
      image: "busybox",
      command: ["sh", "-c", "date +%F; sleep 1h"],
      readinessProbe,
    };
    const spec = { activeDeadlineSeconds: 100, containers: [container] };
    type(`kubectl run a --image busybox --overrides '${JSON.stringify({ spec })}'`);
    expect(type("sleep 20; kubectl get pod a")).toMatch(/0\/1 +Running/);
    expect(type("sleep 50; kubectl get pod a")).toMatch(/1\/1 +Running/);
    expect(type("kubectl logs a --timestamps --since 5m")).toMatch(new RegExp(`^${day}T\\S+ ${day}$`));
    expect(type("kubectl get pod a -o jsonpath={..startedAt}")).toContain(day);
    expect(type("kubectl get lease -n kube-node-lease worker-1 -o jsonpath={.spec}")).toContain(day);
    expect(type("kubectl get events -o jsonpath={..lastTimestamp}")).toContain(day);
    expect(type("sleep 80; kubectl get pod a -o jsonpath={.status.reason}")).toBe("DeadlineExceeded");
    skew("worker-1", 0);
    expect(type("sleep 80; kubectl get events")).not.toMatch(/NodeNotReady +pod/);
  });

  it("does not change any lease holder", () => {
    const { type, skew } = begin(3);
    const holders = (): string => type("kubectl get leases -n kube-system -o jsonpath={..holderIdentity}");
    const before = holders();
    skew("master-1", 2 * DAY);
    skew("master-2", -120);
    expect(type("sleep 90; kubectl get nodes")).not.toContain("NotReady");
    expect(holders()).toBe(before);
  });

  it("changes which tokens an API server accepts", () => {
    const { type, on, skew } = begin();
    const requestWith = (token: string): string =>
      type(`curl -sk https://10.0.0.10:6443/api -H "Authorization: Bearer ${token}"`);
    const early = type("kubectl create token default");
    type("kubectl run a --image nginx; sleep 20");
    const ofPod = type("kubectl exec a -- cat /var/run/secrets/kubernetes.io/serviceaccount/token");
    skew("master-1", 2 * DAY);
    const skewedToken = type("kubectl create token default");
    const good = (): boolean[] =>
      [early, ofPod, skewedToken].map((one) => requestWith(one).includes("APIVersions"));
    expect(good()).toEqual([false, true, true]);
    expect(type("kubectl get pod a")).toMatch(/ 2d$/);
    on("master-1", 'date -s "-2 days"');
    expect(good()).toEqual([true, true, false]);
    expect(type("kubectl logs -n kube-system kube-apiserver-master-1")).toMatch(
      /E0103 .*token has expired.*E0101 .*token is not valid yet/s,
    );
  });

  it("makes a client reject the server's certificate", () => {
    const { type, on, skew } = begin();
    skew("worker-1", -2 * DAY);
    expect(on("worker-1", "systemctl restart kubelet; sleep 70; journalctl -u kubelet")).toMatch(
      /\nDec 30 .*current time 2025-12-30\S+ is before 2025-12-31T23:55:00Z/,
    );
    expect(type("kubectl get node worker-1")).toContain("NotReady");
    skew("worker-1", 0);
    expect(type("sleep 60; kubectl get node worker-1")).toContain(" Ready");
  });

  it("expires all certificates on a master that is years ahead", () => {
    const { type, on, skew } = begin();
    skew("master-1", 800 * DAY);
    expect(type("sleep 30; kubectl get nodes")).toContain("You must be logged in");
    expect(on("master-1", "kubectl get nodes")).toContain("is after 2027-01-01T00:00:00Z");
    expect(on("master-1", "kubeadm certs check-expiration").match(/<invalid>/g)).toHaveLength(11);
    skew("master-1", 0);
    expect(type("sleep 90; kubectl run a --image nginx; sleep 30; kubectl get pod a")).toContain("Running");
  });
});

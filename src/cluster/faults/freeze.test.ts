import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { smallTerminal } from "../../testing/harness/page-terminal";
import { machinesOf } from "../../testing/harness/swarm/actions";
import { healthViolations } from "../../testing/harness/swarm/health";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { memberOf } from "../components/member-of";

const freeze = (world: ClusterHarness, target: string, on: boolean): void =>
  world.do({ type: "fault", fault: target.includes("/") ? "process-frozen" : "machine-frozen", target, on });

it("a frozen leader loses its lease, and exits on resuming when it cannot renew", () => {
  const world = new ClusterHarness({ workers: 1, workload: "none" });
  const lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler";
  const holder = (): string => /(master-\d)_/.exec(JSON.stringify(world.get(lease)))?.[1] ?? "";
  const first = holder();
  const process = world.cluster.kernel.network.host(first).processes.get("kube-scheduler");
  freeze(world, `${first}/kube-scheduler`, true);
  world.run(25 * SECOND);
  expect(holder()).not.toBe(first);
  freeze(world, `${first}/kube-scheduler`, false);
  world.run(SECOND);
  expect(process?.alive).toBe(true);
  world.run(11 * SECOND);
  expect(process?.exited.value?.code).toBe(1);
});

it.each(["", "/etcd", "/kube-apiserver"])(
  "keeps working with a frozen master%s, which rejoins when resumed",
  (part) => {
    const world = new ClusterHarness({ workers: 2 });
    const leaders = (): string[] =>
      machinesOf(world.cluster).flatMap((host) => (memberOf(host)?.role === "leader" ? host.name : []));
    const target = `${leaders()[0]}${part}`;
    freeze(world, target, true);
    world.run(55 * SECOND);
    expect(world.scale("web", 4)).toMatchObject({ status: 200 });
    freeze(world, target, false);
    world.run(60 * SECOND);
    expect([leaders().length, healthViolations(world.cluster)]).toEqual([1, []]);
  },
);

it("stops programs by signal, on machines and in containers", () => {
  const type = smallTerminal();
  const after = (line: string): string =>
    type(`ssh worker-1 '${line}; sleep 1; ps -C kubelet -o state='`).trim();
  expect(after("sudo kill -STOP $(pidof kubelet)")).toBe("T");
  expect(after("sudo killall -CONT kubelet")).toBe("S");
  expect(after("sudo pkill -19 kubelet; sudo pkill kubelet")).toBe("T");
  expect(after("sudo systemctl restart kubelet")).toBe("S");
  const job = "sleep 1 & kill -STOP $!; kill $!; sleep 3; jobs; kill -CONT $!; wait $!; echo $?";
  expect(type(job)).toMatch(/Stopped +sleep 1[^]*143/);
  type("kubectl run box --image=nginx:1.27; kubectl wait --for=condition=Ready pod/box");
  expect(type(`kubectl exec box -- bash -c 'kill -STOP 1; ${job}'`)).toMatch(/Stopped +sleep 1[^]*143/);
});

it("keeps containers running while containerd is frozen", () => {
  const type = smallTerminal({ workers: 1, workload: "web" });
  const ip = type("kubectl get pods -o jsonpath='{.items[0].status.podIP}'").trim();
  const port = type(
    "kubectl get pods -o jsonpath='{.items[0].spec.containers[0].ports[0].containerPort}'",
  ).trim();
  const curl = `curl -s -o /dev/null -w "%{http_code}" ${ip}:${port}`;
  expect(type(`ssh worker-1 'sudo pkill -STOP containerd; sleep 10; ${curl}'`)).toContain("200");
});

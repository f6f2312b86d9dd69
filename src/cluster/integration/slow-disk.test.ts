import { expect, it } from "vitest";
import { SLOW_DISK, VERY_SLOW_DISK } from "../../shared/contracts/faults";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { memberOf } from "../components/member-of";

function typed({ cluster }: ClusterHarness, line: string): string {
  const typing = new PageTerminal(cluster, `at-${cluster.kernel.now}`).type(line);
  typing.finish(120);
  return typing.screen;
}

it("an etcd leader survives a slow disk, and loses leadership on a very slow one", () => {
  const world = new ClusterHarness({ workers: 1, workload: "none" });
  const leader = (): string =>
    [...world.cluster.kernel.network.hosts.values()].find((h) => memberOf(h)?.role === "leader")?.name ?? "";
  const host = leader();
  world.do({ type: "slow-disk", host, factor: SLOW_DISK });
  world.run(60 * SECOND);
  expect(leader()).toBe(host);
  expect(typed(world, `kubectl -n kube-system logs etcd-${host}`)).toContain("apply request took too long");
  world.do({ type: "slow-disk", host, factor: VERY_SLOW_DISK });
  world.run(30 * SECOND);
  expect(["", host]).not.toContain(leader());
  world.do({ type: "slow-disk", host, factor: 1 });
  world.run(30 * SECOND);
  const log = typed(world, `kubectl -n kube-system logs etcd-${host}`);
  expect(log).toContain("slow fdatasync");
  expect(log).toContain("leader failed to send out heartbeat on time");
});

it("dd with oflag=dsync makes the controllers lose their leases until it is killed", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const { disk } = world.cluster.kernel.network.host("master-1");
  typed(
    world,
    "ssh master-1 'sudo nohup dd if=/dev/zero of=/var/tmp/x bs=512 oflag=dsync >/dev/null 2>&1 &'",
  );
  world.run(60 * SECOND);
  expect(disk.slowdown).toBe(VERY_SLOW_DISK);
  expect(typed(world, "ssh master-1 top -bn1")).toMatch(/COMMAND\n.* dd if=/);
  typed(world, "ssh master-1 sudo pkill -x dd");
  world.run(60 * SECOND);
  expect(disk.slowdown).toBe(1);
  expect(typed(world, "kubectl -n kube-system get pod kube-scheduler-master-1")).toMatch(/Running +[1-9]/);
});

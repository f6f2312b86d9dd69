import { expect, it } from "vitest";
import { SECOND } from "../../machine/kernel/time";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const NO_SPACE = "etcdserver: mvcc: database space exceeded";
const WRITE = "kubectl create configmap more";
const FILL = { type: "fault", fault: "etcd-full", target: "master-1", on: true } as const;
const FREE = { ...FILL, on: false };

function typed({ cluster }: ClusterHarness, line: string): string {
  const typing = new PageTerminal(cluster, `at-${cluster.kernel.now}`).type(`source etcd.env; ${line}`);
  typing.finish(120);
  return typing.screen;
}

function reboot(world: ClusterHarness): void {
  world.do({ type: "power-off", host: "master-1" });
  world.do({ type: "power-on", host: "master-1" });
  world.run(90 * SECOND);
}

it("a full etcd needs compact, defrag and disarm, even across reboots", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const { faults } = world.cluster.kernel;
  typed(world, "kubectl create configmap old");
  world.do(FILL);
  const { active } = faults;
  reboot(world);
  expect(faults.active).toBe(active);
  expect(typed(world, WRITE)).toContain(NO_SPACE);
  expect(typed(world, "kubectl delete configmap old")).toContain("deleted");
  expect(typed(world, "etcdctl endpoint health")).toContain("Active Alarm(s): NOSPACE");
  expect(typed(world, `etcdctl defrag; etcdctl alarm disarm; ${WRITE}`)).toContain(NO_SPACE);
  typed(world, "etcdctl compact $(etcdctl endpoint status -w json | jq '.[0].Status.header.revision')");
  expect(typed(world, "etcdctl endpoint status")).toMatch(/2\.1 GB, \d+ kB, 100%, 2\.1 GB, .*alarm:NOSPACE/);
  expect(typed(world, `etcdctl defrag; ${WRITE}`)).toContain(NO_SPACE);
  expect(typed(world, "etcdctl alarm disarm")).toBe("memberID:1 alarm:NOSPACE \n");
  reboot(world);
  expect(faults.active).toEqual([]);
  expect(typed(world, `etcdctl alarm list; ${WRITE}`)).toBe("configmap/more created\n");
});

it("one full member blocks all writes, and is freed once it restarts", () => {
  const world = new ClusterHarness({ workers: 1, workload: "none" });
  world.do(FILL);
  world.run(SECOND);
  world.do({ type: "power-off", host: "master-1" });
  world.do(FREE);
  world.run(30 * SECOND);
  expect(typed(world, WRITE)).toContain(NO_SPACE);
  world.do({ type: "power-on", host: "master-1" });
  world.until("room", () => world.cluster.kernel.faults.active.length === 0, 90 * SECOND);
  expect(typed(world, WRITE)).toContain("created");
});

it("rejects writes until an undersized quota is raised", () => {
  const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });
  const edit = (script: string): string =>
    typed(world, `ssh master-1 'sed -i "${script}" /etc/kubernetes/manifests/etcd.yaml'; sleep 60; ${WRITE}`);
  expect(edit(String.raw`s|- --data-dir|- --quota-backend-bytes=100000\n    &|`)).toContain(NO_SPACE);
  expect(world.cluster.apply(FREE)).toMatchObject({ ok: false });
  expect(edit("s|=100000$|=8589934592|")).toContain(NO_SPACE);
  expect(typed(world, `etcdctl alarm disarm; ${WRITE}`)).toContain("created");
  expect(world.cluster.kernel.faults.active).toEqual([]);
});

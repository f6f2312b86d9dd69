import { describe, expect, it } from "vitest";
import type { MasterProcedureFact, MasterStepFact } from "../../shared/contracts/masters";
import { SECOND } from "../../machine/kernel/time";
import { ClusterHarness } from "../../testing/harness/cluster-harness";
import { Invariants } from "../../testing/harness/invariants/invariants";
import { PageTerminal } from "../../testing/harness/page-terminal";
import { Cluster } from "../cluster";
import type { Command } from "../commands";
import { memberOf } from "../components/member-of";

const ADD: Command = { type: "add-master" };
const remove = (host: string): Command => ({ type: "remove-master", host });
const replace = (host: string): Command => ({ type: "replace-master", host });
const DONE = { status: "done", failure: undefined };
const failed = (step: string, error: string): object => ({
  status: "failed",
  failure: { step, error: expect.stringContaining(error) },
});

class MastersHarness extends ClusterHarness {
  readonly steps: MasterStepFact[] = [];

  /** Applies the commands, and checks the invariants until all procedures have ended. */
  perform(...commands: readonly Command[]): MasterProcedureFact[] {
    const { trace } = this.cluster.kernel;
    const invariants = new Invariants(this.cluster);
    const results: MasterProcedureFact[] = [];
    let last = trace.lastFact;
    for (const command of commands) this.do(command);
    this.until("the procedures end", () => {
      invariants.check();
      for (const fact of trace.factsAfter(last)) {
        if (fact.kind === "master-procedure") results.push(fact.data);
        if (fact.kind === "master-step" && fact.data.status !== "started") this.steps.push(fact.data);
      }
      last = trace.lastFact;
      return this.cluster.masterProcedures.length === 0;
    });
    expect(invariants.violations).toEqual([]);
    return results;
  }

  /** Runs a line that must succeed, and write only `stderr` to its standard error. */
  shell(line: string, stderr = ""): string {
    const typed = new PageTerminal(this.cluster, "test").type(line);
    typed.finish(300);
    expect([typed.code, typed.err]).toEqual([0, stderr]);
    return typed.out;
  }

  /** Checks that machines, Nodes, voting etcd members and the API's endpoints are exactly these masters. */
  expectMasters(...indexes: readonly number[]): void {
    this.run(30 * SECOND);
    const names = indexes.map((index) => `master-${index}`);
    const { masters } = this.cluster.machines;
    expect(masters.map(({ name }) => name)).toEqual(names);
    expect(
      this.shell("kubectl get nodes")
        .match(/master-\d+ +\S+ +\S+/g)
        ?.map((row) => row.split(/ +/)),
    ).toEqual(names.map((name) => [name, "Ready", "control-plane"]));
    const members = this.shell(
      "source etcd.env; etcdctl endpoint health > /dev/null 2>&1 && etcdctl member list",
    );
    expect(members.trim().split("\n")).toEqual(
      names.map((name) => expect.stringMatching(`${name},.*false$`)),
    );
    const addresses = this.shell(
      "kubectl get endpoints kubernetes -o jsonpath='{..ip}'",
      "Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice\n",
    );
    expect(addresses.trim().split(" ")).toEqual(masters.map(({ ip }) => ip));
  }
}

const small = (masters: number): MastersHarness =>
  new MastersHarness({ masters, workers: 1, workload: "none", cloud: false });

describe("add-master and remove-master", () => {
  it("replace a live, a dead and a cut-off master without losing objects, and replay to the same hash", () => {
    const world = new MastersHarness({ workers: 2 });
    const { cluster } = world;
    world.shell("kubectl create configmap kept --from-literal=a=b");
    const list = "kubectl get deploy,rs,pods,svc,cm -o jsonpath='{..uid}'";
    const before = world.shell(list);
    expect(world.perform(replace("master-2"))).toMatchObject([DONE, DONE]);
    expect(world.steps.filter(({ status }) => status === "failed")).toEqual([]);
    world.do({ type: "power-off", host: "master-1" });
    expect(world.perform(remove("master-1"), ADD)).toMatchObject([DONE, DONE]);
    world.do({ type: "cut", a: "master-3", b: "*", direction: "both" });
    expect(world.perform(remove("master-3"), ADD)).toMatchObject([DONE, DONE]);
    world.expectMasters(4, 5, 6);
    expect(world.shell(list)).toBe(before);
    expect(cluster.machines.zoneOf("master-4")).toBe("zone-b");
    world.shell("kubectl scale deploy web --replicas=5 && kubectl rollout status deploy web");
    world.shell("curl -fsS $(kubectl get svc web -o jsonpath='{.spec.clusterIP}')");
    expect(world.shell("ssh master-6 hostname")).toBe("master-6\n");
    world.run(SECOND);
    expect(Cluster.replay(cluster.history, world.now).hash()).toBe(cluster.hash());
  });

  it("scale from one master to three and down to a different one, which survives a reboot", () => {
    const world = small(1);
    expect(world.perform(ADD, ADD)).toMatchObject([DONE, DONE]);
    world.expectMasters(1, 2, 3);
    expect(world.perform(remove("master-1"), remove("master-2"))).toMatchObject([DONE, DONE]);
    world.perform({ type: "power-off", host: "master-3" }, { type: "power-on", host: "master-3" });
    world.expectMasters(3);
  });

  it("fail while an etcd member is down, and succeed once that member is removed", () => {
    const world = small(3);
    world.do({ type: "power-off", host: "master-1" });
    world.run(60 * SECOND);
    expect(world.perform(remove("master-2"), ADD)).toMatchObject([
      failed("remove-member", "etcdserver: unhealthy cluster"),
      { status: "cancelled" },
    ]);
    expect(world.perform(replace("master-2"), { type: "add-master", independent: true })).toMatchObject([
      failed("remove-member", "etcdserver: unhealthy cluster"),
      { status: "cancelled" },
      failed("join", "etcdserver: unhealthy cluster"),
    ]);
    expect(world.perform(remove("master-1"), ADD)).toMatchObject([DONE, DONE]);
    world.expectMasters(2, 3, 4);
  });

  it("remove the learner of a machine that loses power while joining", () => {
    const world = small(1);
    const first = world.cluster.kernel.network.host("master-1");
    world.do(ADD);
    world.until("a learner exists", () => memberOf(first)?.members.length === 2);
    expect(world.perform({ type: "power-off", host: "master-2" })).toMatchObject([{ status: "failed" }]);
    world.expectMasters(1);
    expect(world.perform(ADD)).toMatchObject([DONE]);
    world.expectMasters(1, 2);
  });

  it("fail and leave the masters unchanged if etcd has no quorum", () => {
    const world = small(1);
    world.perform(ADD);
    world.do({ type: "power-off", host: "master-2" });
    expect(world.perform(ADD, remove("master-2"))).toMatchObject([
      { status: "failed" },
      { status: "failed" },
    ]);
    world.do({ type: "power-on", host: "master-2" });
    world.run(180 * SECOND);
    world.expectMasters(1, 2);
  });

  it("count queued procedures towards the limits of one and seven masters", () => {
    const world = small(1);
    const expectRejection = (command: Command, error: string): void =>
      expect(world.cluster.apply(command)).toEqual({ ok: false, error: expect.stringContaining(error) });
    expectRejection(remove("master-1"), "last master");
    expectRejection(remove("worker-1"), "not a master");
    for (let count = 1; count < 7; count++) world.do(ADD);
    expectRejection(ADD, "at most 7");
    world.do(remove("master-1"));
    expectRejection(remove("master-1"), "already being removed");
    expectRejection(replace("master-1"), "already being removed");
    world.perform(ADD);
    world.expectMasters(2, 3, 4, 5, 6, 7, 8);
  });

  it("drain and reset a Ready master whose etcd is stopped", () => {
    const world = small(3);
    world.do({ type: "stop-component", host: "master-2", component: "etcd" });
    world.run(30 * SECOND);
    expect(world.perform(remove("master-2"))).toMatchObject([DONE]);
    const done = world.steps.filter(({ status }) => status === "done").map(({ step }) => step);
    expect(done).toEqual(expect.arrayContaining(["drain", "reset"]));
  });

  it("continue with the queue when the running procedure is killed", () => {
    const world = small(1);
    world.do(ADD);
    world.run(SECOND);
    const kill: Command = { type: "crash-process", host: "workstation", process: "add-master" };
    expect(world.perform(remove("master-2"), kill)).toMatchObject([failed("create-machine", "Killed"), DONE]);
    world.expectMasters(1);
  });
});

describe("replace-master with a single master", () => {
  it("adds the new master first", () => {
    const world = small(1);
    expect(world.perform(replace("master-1"))).toMatchObject([{ operation: "add", ...DONE }, DONE]);
    world.expectMasters(2);
  });

  it("keeps the old master if a failed addition leaves its machine", () => {
    const world = small(1);
    world.do(replace("master-1"));
    world.run(SECOND);
    const kill: Command = { type: "crash-process", host: "workstation", process: "add-master" };
    expect(world.perform(kill)).toMatchObject([{ status: "failed" }, { status: "cancelled" }]);
    expect(world.cluster.machines.masters.map(({ name }) => name)).toEqual(["master-1", "master-2"]);
  });
});

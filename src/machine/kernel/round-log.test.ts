import { expect, it } from "vitest";
import { Cluster } from "../../cluster/cluster";
import { DEFAULT_CLUSTER } from "../../cluster/default-cluster";
import { Round } from "./round";
import type { Task } from "./task";
import { SECOND } from "./time";

class TestRound extends Round {}

function started() {
  const cluster = new Cluster({ ...DEFAULT_CLUSTER, masters: 1, workers: 0 }, { rounds: true });
  const { kernel } = cluster;
  kernel.runUntil(SECOND);
  const process = kernel.network.host("users").processes.get("users")!;
  return { kernel, process, log: kernel.rounds! };
}

it("attributes calls to their thread's round when threads interleave", () => {
  const { kernel, process, log } = started();
  function* call(what: string): Task {
    yield 10;
    log.call(what, false);
  }
  function* work(name: string): Task {
    const round = log.begin(new TestRound(process, "", name), true);
    process.spawn("helper", call(`${name} helper`));
    yield* call(name);
    process.spawn("too late", call("late"));
    log.end(round);
  }
  for (const name of ["a", "b"]) process.spawn(name, work(name));
  expect(log.rings.has(process.id)).toBe(false);
  kernel.runUntil(kernel.now + 100);
  const { rounds } = log.rings.get(process.id)!.get("")!;
  expect(rounds.map(({ calls }) => calls.map(({ request }) => request))).toEqual([
    ["a helper", "a"],
    ["b helper", "b"],
  ]);
});

it("keeps the newest 64 rounds, with the same ids whether watched or not", () => {
  const [alone, watched] = ["", "users"].map((name) => {
    const { process, log } = started();
    log.watched = name;
    for (let at = 0; at < 200; at++) log.add(new TestRound(process, "", ""), at % 2 === 0);
    const { rounds, quiet } = log.rings.get(process.id)!.get("")!;
    return { ids: rounds.map(({ id }) => id), quiet: quiet.length, counted: process.quietRounds };
  });
  expect(alone?.ids).toHaveLength(64);
  expect(alone).toMatchObject({ quiet: 0, counted: 100 });
  expect(watched).toEqual({ ...alone, quiet: 8 });
});

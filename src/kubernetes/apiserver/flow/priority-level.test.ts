import { describe, expect, it } from "vitest";
import { Future } from "../../../machine/kernel/future";
import { Kernel } from "../../../machine/kernel/kernel";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";
import { SECOND, type Micros } from "../../../machine/kernel/time";
import { dealHand, PriorityLevel, type LevelLimits } from "./priority-level";

const WORK: Micros = 1 * SECOND;
const QUEUING = { queues: 16, handSize: 2, queueLengthLimit: 10 };

/** Drives a priority level with requests that take whole seconds. */
class Bench {
  readonly kernel = new Kernel({ seed: 1 });
  readonly level = new PriorityLevel(this.kernel, "level");
  /** Logs `flow` when a request is dispatched, and `-flow` when it is rejected. */
  readonly log: string[] = [];
  readonly #process: Process;

  constructor(limits: LevelLimits) {
    const spec = {
      name: "h",
      ip: "10.0.0.1",
      kind: "master",
      cpuMilli: 1,
      memoryBytes: 1,
      latency: 1,
      bootTime: 1,
    };
    const host = this.kernel.network.addHost(spec);
    host.powerOn();
    this.#process = host.start("server", function* (): Task {
      for (;;) yield 3600 * SECOND;
    });
    this.level.configure(limits);
  }

  send(flow: string, count = 1, seats = 1, timeout: Micros = 100 * SECOND): Future<void> {
    const gone = new Future<void>(this.kernel);
    for (let i = 0; i < count; i++) this.#process.spawn(flow, this.#request(flow, seats, timeout, gone));
    return gone;
  }

  run(seconds: number): void {
    this.kernel.runUntil(this.kernel.now + seconds * SECOND);
  }

  *#request(flow: string, seats: number, timeout: Micros, gone: Future<void>): Task {
    const seated = this.level.take(seats) || (yield* this.level.wait(flow, seats, timeout, gone));
    this.log.push(seated ? flow : `-${flow}`);
    if (!seated) return;
    yield WORK;
    this.level.release(seats);
  }
}

function count(log: readonly string[], entry: string): number {
  return log.filter((e) => e === entry).length;
}

describe("a saturated priority level", () => {
  it("rejects immediately if it has no queues", () => {
    const bench = new Bench({ seats: 2 });
    bench.send("a", 5);
    bench.run(0.5);
    expect(bench.log).toEqual(["a", "a", "-a", "-a", "-a"]);
    bench.run(1);
    bench.send("a");
    bench.run(0.5);
    expect(bench.log.at(-1)).toBe("a");
    bench.run(2);
    expect(bench.level.inUse).toBe(0);
  });

  it("queues requests up to the capacity of the flow's hand", () => {
    const bench = new Bench({ seats: 1, queuing: QUEUING });
    bench.send("a", 30);
    bench.run(0.5);
    expect(bench.level).toMatchObject({ inUse: 1, waiting: 20 });
    expect(count(bench.log, "-a")).toBe(9);
    bench.run(25);
    expect(count(bench.log, "a")).toBe(21);
    expect(bench.level).toMatchObject({ inUse: 0, waiting: 0 });
  });

  it("rejects timed-out requests and drops canceled ones", () => {
    const bench = new Bench({ seats: 1, queuing: QUEUING });
    bench.send("a");
    bench.send("impatient", 1, 1, SECOND / 2);
    const gone = bench.send("leaving");
    bench.run(0.6);
    expect(bench.log).toEqual(["a", "-impatient"]);
    gone.resolve();
    bench.run(0.1);
    expect(bench.level.waiting).toBe(0);
    bench.run(2);
    expect(bench.level.inUse).toBe(0);
  });

  it("keeps queued requests when reconfigured, and dispatches them to new seats", () => {
    const bench = new Bench({ seats: 1, queuing: QUEUING });
    bench.send("a", 5);
    bench.run(0.1);
    bench.level.configure({ seats: 4, queuing: { ...QUEUING, queues: 8 } });
    bench.run(0.1);
    expect(bench.level).toMatchObject({ inUse: 4, waiting: 1 });
    bench.run(3);
    expect(count(bench.log, "a")).toBe(5);
  });

  it("dispatches nothing with zero seats, unless exempt", () => {
    const jail = new Bench({ seats: 0, queuing: QUEUING });
    jail.send("a", 2, 1, 5 * SECOND);
    jail.run(6);
    expect(jail.log).toEqual(["-a", "-a"]);
    const exempt = new Bench({ seats: Infinity });
    exempt.send("a", 1000);
    exempt.run(0.1);
    expect(exempt.level.inUse).toBe(1000);
  });
});

describe("fairness", () => {
  it("shares seats equally between two flows, regardless of backlog", () => {
    const bench = new Bench({ seats: 2, queuing: { queues: 64, handSize: 1, queueLengthLimit: 30 } });
    bench.send("many", 20);
    bench.run(0.1);
    bench.send("few", 4);
    bench.run(4.5);
    // Two requests were executing when "few" arrived; after that each flow gets one of the two seats.
    expect(count(bench.log, "few")).toBe(4);
    expect(count(bench.log, "many")).toBe(2 + 4);
  });

  it("counts wide requests by their seats", () => {
    const bench = new Bench({ seats: 4, queuing: { ...QUEUING, queues: 64, handSize: 1 } });
    bench.send("first", 4);
    bench.run(0.1);
    bench.send("wide", 10, 4);
    bench.send("slim", 10, 1);
    bench.run(5);
    const served = bench.log.slice(4);
    expect(count(served, "slim")).toBeGreaterThan(2 * count(served, "wide"));
    bench.run(20);
    expect(bench.level).toMatchObject({ inUse: 0, waiting: 0 });
  });

  it("deals each flow its own stable hand of distinct queues", () => {
    const hands = Array.from({ length: 50 }, (_, i) => dealHand(`flow-${i}`, 64, 6));
    for (const hand of hands) expect(new Set(hand).size).toBe(6);
    expect(hands[0]).toEqual(dealHand("flow-0", 64, 6));
    expect(new Set(hands.map((hand) => hand.toSorted((a, b) => a - b).join())).size).toBe(50);
    expect(dealHand("x", 4, 4).toSorted((a, b) => a - b)).toEqual([0, 1, 2, 3]);
  });
});

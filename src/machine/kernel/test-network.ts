import type { Exchange } from "./exchange";
import type { Host } from "./host";
import { Kernel, type OnFault } from "./kernel";
import type { Process, Program } from "./process";
import type { Task } from "./task";
import { MS, SECOND, type Micros } from "./time";

/** Three powered hosts for tests: 10.0.0.1 to 10.0.0.3, 200 to 250 µs apart. */
export interface TestNetwork {
  readonly kernel: Kernel;
  readonly a: Host;
  readonly b: Host;
  readonly c: Host;
}

/** A host that starts its services at once. */
export function addHost(kernel: Kernel, name: string, ip: string): Host {
  const host = kernel.network.addHost({
    name,
    ip,
    kind: "test",
    cpuMilli: 1000,
    memoryBytes: 1_000_000_000,
    latency: 100,
    bootTime: 0,
  });
  host.powerOn();
  return host;
}

export function createTestNetwork(seed = 7, onFault?: OnFault): TestNetwork {
  const kernel = new Kernel({ seed, onFault });
  const [a, b, c] = ["a", "b", "c"].map((name, i) => addHost(kernel, name, `10.0.0.${i + 1}`));
  return { kernel, a: a as Host, b: b as Host, c: c as Host };
}

/** Base class for test harnesses that advance virtual time. */
export abstract class TimedHarness {
  abstract readonly kernel: Kernel;

  run(time: Micros): void {
    this.kernel.runUntil(this.kernel.now + time);
  }

  wait(seconds: number): void {
    this.run(seconds * SECOND);
  }

  until(done: () => boolean, limit: Micros = 30 * SECOND): void {
    const end = this.kernel.now + limit;
    while (!done()) {
      if (this.kernel.now >= end) throw new Error(`not within ${limit} µs`);
      this.run(10 * MS);
    }
  }
}

/** Blocks forever. Used as the main program of a process that only handles requests. */
export function* forever(): Task {
  for (;;) yield 3600 * SECOND;
}

/** A server program that passes every request to `handle`. */
export function serving(port: number, handle: (x: Exchange) => void): Program {
  return function* server(p) {
    p.listen(port, handle);
    yield* forever();
  };
}

/** Starts a process that does nothing, for tests to act through. */
export function idle(host: Host, name = "idle", ip: string = host.ip): Process {
  return host.start(name, () => forever(), ip);
}

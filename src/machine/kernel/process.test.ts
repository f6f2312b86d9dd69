import { describe, expect, it } from "vitest";
import type { ExitStatus, Process } from "./process";
import type { Task } from "./task";
import { SECOND } from "./time";
import { forever, idle, serving, createTestNetwork } from "./test-network";

function exits(p: Process): ExitStatus[] {
  const seen: ExitStatus[] = [];
  p.exited.addWaiter({ settled: (s) => seen.push(s as ExitStatus) });
  return seen;
}

describe("process", () => {
  it("exits with 0 when its main program returns, regardless of other threads' names", () => {
    const { kernel, a } = createTestNetwork();
    const p = a.start("p", function* (me) {
      me.spawn("main", (function* (): Task {})());
      yield 10;
    });
    const seen = exits(p);
    kernel.runUntil(5);
    expect(p.alive).toBe(true);
    kernel.runUntil(20);
    expect(seen).toEqual([{ code: 0, reason: "Completed" }]);
    expect(a.processes.has("p")).toBe(false);
  });

  it.each<[string, (p: Process) => Task]>([
    [
      "in a thread",
      function* (p) {
        yield 10;
        p.exit(3, "Error");
      },
    ],
    [
      "before its first wait",
      function* (p) {
        p.exit(3, "Error");
        yield 1;
      },
    ],
    ["before it has a thread", (p): Task => p.exit(3, "Error")],
    [
      "in a spawned thread",
      function* (p) {
        function* other(): Task {
          yield 5;
          p.exit(3, "Error");
        }
        p.spawn("other", other());
        yield* forever();
      },
    ],
    [
      "in a timer callback",
      function* (p) {
        p.kernel.schedule(5, () => p.exit(3, "Error"), 0);
        yield* forever();
      },
    ],
  ])("may exit %s", (_where, program) => {
    const { kernel, a } = createTestNetwork();
    const log: string[] = [];
    let p: Process | undefined;
    a.start("starter", function* (me) {
      p = a.start("p", program);
      void exits(p);
      log.push("starter goes on");
      yield* forever();
      me.exit(1, "never");
    });
    kernel.runUntil(20);
    expect(log).toEqual(["starter goes on"]);
    expect(p?.alive).toBe(false);
    expect(p?.exited.value).toEqual({ code: 3, reason: "Error" });
    expect(a.processes.has("starter")).toBe(true);
  });

  it("may exit in a request handler: the client sees a reset", () => {
    const { kernel, a, b } = createTestNetwork();
    b.start("server", function* (p) {
      p.listen(80, () => p.exit(1, "Error"));
      yield* forever();
    });
    const x = idle(a).connect(b.ip, 80).start("die");
    kernel.runUntil(1 * SECOND);
    expect(x.response.value).toEqual({ ok: false, error: "reset" });
  });

  it("stays alive but sends no responses when hung, even to earlier requests", () => {
    const { kernel, a, b } = createTestNetwork();
    const server = b.start("server", function* (p) {
      p.listen(80, (exchange) => void p.after(1 * SECOND, () => exchange.respond("late"), 0));
      yield* forever();
    });
    const client = idle(a);
    const call = () => client.connect(b.ip, 80).start("hello", { timeout: 5 * SECOND });
    const early = call();
    kernel.runUntil(0.5 * SECOND);
    server.hang();
    const laterCall = call();
    kernel.runUntil(10 * SECOND);
    const timeout = expect.objectContaining({ ok: false, error: "timeout" });
    expect([early.response.value, laterCall.response.value]).toEqual([timeout, timeout]);
    expect(server.alive).toBe(true);
    server.kill();
    expect(server.alive).toBe(false);
  });

  it("runs no code and sends no messages after it has exited", () => {
    const { kernel, a, b } = createTestNetwork();
    const got: unknown[] = [];
    b.start("server", function* (p) {
      p.listenDatagrams(53, (payload) => got.push(payload));
      yield* forever();
    });
    const p = idle(a);
    p.kill();
    const log: string[] = [];
    function* task(): Task {
      log.push("ran");
      yield 1;
    }
    const thread = p.spawn("late", task());
    p.listen(80, () => {});
    p.send(b.ip, 53, "late");
    const x = p.connect(b.ip, 80).start("late");
    kernel.runUntil(1 * SECOND);
    expect([log, got, thread.alive]).toEqual([[], [], false]);
    expect(a.listener(a.ip, 80)).toBeUndefined();
    expect(x.response.value).toEqual({ ok: false, error: "closed" });
  });

  it("releases its view, CPU and ports when it ends", () => {
    const { a } = createTestNetwork();
    const p = idle(a);
    p.view = { big: true };
    p.cpuMilli = 100;
    p.kill();
    expect([p.view, p.cpuMilli, p.listening]).toEqual([undefined, 0, 0]);
  });

  it("exits with an error if its port is in use, without affecting the existing listener", () => {
    const { kernel, a, b } = createTestNetwork();
    const server = serving(80, (x) => x.respond("first"));
    b.start("first", server);
    const second = b.start("second", server);
    expect(second.exited.value).toEqual({ code: 1, reason: "Error" });
    const x = idle(a).connect(b.ip, 80).start("hi");
    kernel.runUntil(1 * SECOND);
    expect(x.response.value).toEqual({ ok: true, value: "first" });
  });

  it("can use the same port as a process with a different IP", () => {
    const { b } = createTestNetwork();
    b.addAddress("10.244.1.2");
    b.start(
      "host",
      serving(80, () => {}),
    );
    const pod = b.start(
      "pod",
      serving(80, () => {}),
      "10.244.1.2",
    );
    expect(pod.alive).toBe(true);
  });

  it("exits non-quietly even during a quiet event", () => {
    const { kernel, a } = createTestNetwork();
    const quiets: boolean[] = [];
    const p = a.start("p", function* (me) {
      kernel.setQuiet(true);
      yield 10;
      me.exit(1, "Error");
    });
    p.exited.addWaiter({ settled: () => quiets.push(kernel.context.quiet) });
    kernel.runUntil(20);
    expect(quiets).toEqual([false]);
  });
});

describe("a process that throws an unexpected error", () => {
  const thrown = new TypeError("x is undefined");
  const fail = (): never => {
    throw thrown;
  };
  const ways: [string, (p: Process) => Task][] = [
    [
      "in its main program",
      function* () {
        yield 5;
        fail();
      },
    ],
    ["before it has a thread", () => fail()],
    [
      "in another thread",
      function* (p) {
        p.spawn("t", failing());
        yield* forever();
      },
    ],
    [
      "in a timer callback",
      function* (p) {
        p.after(5, fail, undefined);
        yield* forever();
      },
    ],
    [
      "in a request handler",
      function* (p) {
        p.listen(80, fail);
        p.connect(p.ip, 80).start("hi");
        yield* forever();
      },
    ],
    [
      "as a proxy",
      function* (p) {
        p.listenProxy(80, fail);
        p.connect(p.ip, 80).start("hi");
        yield* forever();
      },
    ],
    [
      "on a datagram",
      function* (p) {
        p.listenDatagrams(53, fail);
        p.send(p.ip, 53, "hi");
        yield* forever();
      },
    ],
    [
      "by yielding an invalid value",
      function* () {
        yield "soon";
      },
    ],
    [
      "during thread cancellation",
      function* (p) {
        const thread = p.spawn("t", cleaningUp());
        yield 5;
        thread.cancel();
        yield* forever();
      },
    ],
  ];

  function* failing(): Task {
    yield 5;
    fail();
  }

  function* cleaningUp(): Task {
    try {
      yield 1000;
    } finally {
      fail();
    }
  }

  it.each(ways)("%s: only that process ends, and it is restarted", (_where, program) => {
    const faults: string[] = [];
    const { kernel, a, b } = createTestNetwork(7, (_error, name) => faults.push(name));
    const printed: unknown[] = [];
    const codes: unknown[] = [];
    const noted = (p: Process): Task => {
      p.output = (line) => printed.push(line);
      p.exited.addWaiter({ settled: (status) => codes.push(status) });
      return program(p);
    };
    const other = idle(b);
    kernel.runUntil(1);
    a.addUnit({ name: "p", program: noted, restartDelay: 2 * SECOND });
    a.startUnit("p");
    kernel.runUntil(3 * SECOND);
    expect(faults).toEqual(["a/p", "a/p"]);
    expect(codes).toEqual([0, 0].map(() => ({ code: 2, reason: "Error", isFault: true })));
    expect(printed[0]).toBe(
      "panic: an internal error in Kubarium, not in this program\n\ngoroutine 1 [running]:",
    );
    expect(other.alive).toBe(true);
  });

  it.each(ways)("%s: aborts the run if there is no onFault handler", (_where, program) => {
    const { kernel, a } = createTestNetwork();
    expect(() => {
      a.start("p", program);
      kernel.runUntil(1 * SECOND);
    }).toThrow(/x is undefined|yielded soon/);
  });

  it("gives the same run regardless of the engine's error message", () => {
    const run = (message: string): string => {
      const { kernel, a } = createTestNetwork(7, () => {});
      const program = function* (): Task {
        yield 5;
        throw new TypeError(message);
      };
      a.addUnit({ name: "p", program, restartDelay: 2 * SECOND });
      a.startUnit("p");
      kernel.runUntil(10 * SECOND);
      return kernel.hash + JSON.stringify(kernel.trace.factsAfter(0));
    };
    expect(run("Cannot read properties of undefined (reading 'x')")).toBe(run("o is undefined"));
  });

  it.each([
    new RangeError("Maximum call stack size exceeded"),
    Object.assign(new Error("too much recursion"), { name: "InternalError" }),
    new RangeError("Invalid string length"),
    "out of memory",
  ])("aborts the run on stack or memory exhaustion: %s", (error) => {
    const { a } = createTestNetwork(7, () => {});
    const program = (): Task => {
      throw error;
    };
    expect(() => a.start("p", program)).toThrow(/call stack|recursion|string length|out of memory/);
  });

  it("does not mistake a TypeError that mentions memory for exhaustion", () => {
    const faults: string[] = [];
    const { a } = createTestNetwork(7, (error) => faults.push(error.message));
    a.start("p", () => {
      throw new TypeError("Cannot read properties of undefined (reading 'memory')");
    });
    expect(faults).toEqual(["Cannot read properties of undefined (reading 'memory')"]);
  });

  it("is not blamed for errors thrown outside any process", () => {
    const { kernel, a } = createTestNetwork(7, () => {});
    idle(a);
    kernel.schedule(5, fail, undefined);
    expect(() => kernel.runUntil(10)).toThrow(/x is undefined \[seed 7, 5 µs, event \d+\]/);
  });
});

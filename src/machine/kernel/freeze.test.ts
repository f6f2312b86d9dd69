import { describe, expect, it } from "vitest";
import { freezeHost, freezeProcess } from "./freeze";
import { forever, idle, serving, createTestNetwork } from "./test-network";
import { SECOND } from "./time";

function served() {
  const { kernel, a, b } = createTestNetwork();
  const received: unknown[] = [];
  const server = b.start(
    "server",
    serving(80, (x) => x.respond(received.push(x.request))),
  );
  const wait = (seconds: number): void => kernel.runUntil(kernel.now + seconds * SECOND);
  return { kernel, b, server, received, wait, client: idle(a) };
}

describe("a frozen process", () => {
  it("accepts connections, and responds in order when resumed", () => {
    const { b, server, client, received, wait } = served();
    freezeProcess(server, true);
    const connection = client.connect(b.ip, 80);
    const calls = ["a", "b", "c"].map((request) => connection.start(request));
    wait(50);
    expect([connection.state, received, server.freezer?.unread.length]).toEqual(["open", [], 3]);
    freezeProcess(server, false);
    wait(1);
    expect(received).toEqual(["a", "b", "c"]);
    expect(calls.map(({ response }) => response.value?.ok)).toEqual([true, true, true]);
    expect(server.freezer).toBeUndefined();
  });

  it("fails clients that ping by keepalive, and other clients by timeout", () => {
    const { b, server, client, wait } = served();
    const before = client.connect(b.ip, 80, { keepalive: 10 * SECOND });
    before.start("hello");
    wait(1);
    freezeProcess(server, true);
    const later = [{ keepalive: 10 * SECOND }, {}].map((options) => client.connect(b.ip, 80, options));
    const calls = [before, ...later].map((connection) => connection.start("anybody?"));
    wait(61);
    expect(calls.map(({ endError }) => endError)).toEqual(["lost", "lost", "timeout"]);
  });

  it("fires each overdue timer once, unless an earlier one cancels it", () => {
    const { kernel, server, wait } = served();
    const fired: unknown[] = [];
    function* ticker() {
      for (;;) {
        yield SECOND;
        fired.push(kernel.now / SECOND);
      }
    }
    server.spawn("ticker", ticker());
    const laterTimer = server.after(3 * SECOND, (what) => fired.push(what), "cancelled");
    server.after(2 * SECOND, () => kernel.cancel(laterTimer), undefined);
    server.after(4 * SECOND, (what) => fired.push(what), "kept");
    freezeProcess(server, true);
    wait(20);
    freezeProcess(server, false);
    wait(1);
    expect(fired).toEqual([20, "kept", 21]);
  });

  it("stays frozen when its machine resumes, until it is killed", () => {
    const { kernel, b, server } = served();
    freezeProcess(server, true);
    freezeHost(b, true);
    freezeHost(b, false);
    expect([server.frozen, kernel.faults.active.length]).toEqual([true, 1]);
    server.kill();
    expect(kernel.faults.active).toEqual([]);
  });
});

describe("a frozen machine", () => {
  it("loses external connections and keeps local ones", () => {
    const { b, client, wait } = served();
    const both = [client, idle(b)].map((from) => from.connect(b.ip, 80, { keepalive: 10 * SECOND }));
    for (const connection of both) connection.start("hello");
    wait(1);
    freezeHost(b, true);
    wait(60);
    expect(both.map(({ state }) => state)).toEqual(["closed", "open"]);
  });

  it("starts no unit until resumed, and is unfrozen by a power cut", () => {
    const { kernel, b, wait } = served();
    b.addUnit({ name: "unit", program: forever, restartDelay: SECOND });
    freezeHost(b, true);
    wait(5);
    expect(b.processes.has("unit")).toBe(false);
    freezeHost(b, false);
    wait(1);
    expect(b.processes.has("unit")).toBe(true);
    freezeHost(b, true);
    b.powerOff();
    expect([b.frozen, kernel.faults.active]).toEqual([false, []]);
  });
});

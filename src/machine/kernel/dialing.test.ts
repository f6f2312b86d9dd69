import { describe, expect, it } from "vitest";
import type { RpcResult } from "./exchange";
import type { Host, PacketRules } from "./host";
import type { Process } from "./process";
import { MS, SECOND } from "./time";
import { forever, idle, serving, createTestNetwork } from "./test-network";

const POD = "10.244.3.9";
const SERVICE = "10.96.0.1";

/** Sends a request, and returns its result and connection. */
function sendRequest(from: Host, ip: string, port: number, timeout = 20 * SECOND, at = 1 * SECOND) {
  const client = from.processes.get("idle") ?? idle(from);
  const connection = client.connect(ip, port);
  const x = connection.start("who", { timeout });
  from.kernel.runUntil(from.kernel.now + at);
  return { result: x.response.value as RpcResult | undefined, connection, x };
}

const respondWith = (name: string) => serving(80, (x) => x.respond(name));

/** A pod on host c. */
function withPod() {
  const w = createTestNetwork();
  w.c.addAddress(POD);
  w.kernel.network.setRoute("10.244.3.", w.c);
  w.c.start("pod", respondWith("pod"), POD);
  return w;
}

const service: PacketRules = ({ ip, port }) =>
  ip === SERVICE && port === 443 ? { ip: POD, port: 80 } : undefined;

describe("dialing by packet rules", () => {
  it("reaches a pod by its address", () => {
    const { a } = withPod();
    const { result, connection } = sendRequest(a, POD, 80);
    expect(result).toEqual({ ok: true, value: "pod" });
    expect(connection.route.map((h) => h.name)).toEqual(["a", "c"]);
  });

  it("applies outbound NAT to a remote or local destination", () => {
    const { a, c } = withPod();
    a.packetRules = service;
    c.packetRules = service;
    expect(sendRequest(a, SERVICE, 443).result).toEqual({ ok: true, value: "pod" });
    const local = sendRequest(c, SERVICE, 443);
    expect(local.result).toEqual({ ok: true, value: "pod" });
    expect(local.connection.route.map((h) => h.name)).toEqual(["c", "c"]);
  });

  it("applies inbound NAT: a node port forwards to the pod's host", () => {
    const { a, b } = withPod();
    b.packetRules = ({ port }, incoming) => (incoming && port === 30080 ? { ip: POD, port: 80 } : undefined);
    const { result, connection } = sendRequest(a, b.ip, 30080);
    expect(result).toEqual({ ok: true, value: "pod" });
    expect(connection.route.map((h) => h.name)).toEqual(["a", "b", "c"]);
  });

  it("is refused by a reject rule on either side", () => {
    const { a, c } = withPod();
    a.packetRules = () => "reject";
    expect(sendRequest(a, POD, 80).result).toEqual({ ok: false, error: "refused" });
    a.packetRules = undefined;
    c.packetRules = (_dst, incoming) => (incoming ? "reject" : undefined);
    expect(sendRequest(a, POD, 80).result).toEqual({ ok: false, error: "refused" });
  });

  it.each<[string, (w: ReturnType<typeof withPod>) => void]>([
    ["an outbound rule drops the SYN", ({ a }) => (a.packetRules = () => "drop")],
    ["an inbound rule drops the SYN", ({ c }) => (c.packetRules = () => "drop")],
    ["there is no route", ({ kernel }) => kernel.network.setRoute("10.244.3.", null)],
    ["the host has no power", ({ c }) => c.powerOff()],
    [
      "NAT rules form a loop",
      ({ a, b, c }) => {
        a.packetRules = () => ({ ip: b.ip, port: 1 });
        b.packetRules = () => ({ ip: c.ip, port: 1 });
        c.packetRules = () => ({ ip: a.ip, port: 1 });
      },
    ],
  ])("gets no response when %s, and times out", (_why, fault) => {
    const w = withPod();
    fault(w);
    const { x, connection } = sendRequest(w.a, POD, 80, 0, 29 * SECOND);
    expect(x.response.settled).toBe(false);
    w.kernel.runUntil(31 * SECOND);
    expect(x.response.value).toEqual({ ok: false, error: "timeout" });
    expect(connection.state).toBe("closed");
    expect(w.kernel.network.connections.size).toBe(0);
    w.kernel.runUntil(200 * SECOND);
    expect(w.kernel.pending().filter((e) => !e.over && e.run?.name !== "wake")).toEqual([]);
  });

  it("reaches 127.0.0.1 within its own host, or its own pod", () => {
    const { kernel, c } = withPod();
    c.start("server", respondWith("host"));
    expect(sendRequest(c, "127.0.0.1", 80).result).toEqual({ ok: true, value: "host" });
    const inPod = idle(c, "sidecar", POD).connect("127.0.0.1", 80).start("who");
    kernel.runUntil(kernel.now + 1 * SECOND);
    expect(inPod.response.value).toEqual({ ok: true, value: "pod" });
  });
});

describe("dialing over a path with faults", () => {
  it("retransmits the SYN, so a short cut costs one second instead of the whole timeout", () => {
    const { kernel, a, c } = withPod();
    kernel.network.setFault(a, c, { cut: true });
    const { x } = sendRequest(a, POD, 80, 0, 800 * MS);
    kernel.network.setFault(a, c, { cut: false });
    kernel.runUntil(1100 * MS);
    expect(x.response.value).toEqual({ ok: true, value: "pod" });
  });

  it("retransmits the SYN-ACK when the return path is cut, without redialing", () => {
    const { kernel, a, c } = withPod();
    kernel.network.setFault(c, a, { cut: true });
    const { x, connection } = sendRequest(a, POD, 80, 0, 2 * SECOND);
    expect(connection.server?.name).toBe("pod");
    expect(connection.state).toBe("connecting");
    kernel.network.setFault(c, a, { cut: false });
    kernel.runUntil(4 * SECOND);
    expect(x.response.value).toEqual({ ok: true, value: "pod" });
  });

  it("is not refused while the return path is cut", () => {
    const { kernel, a, c } = withPod();
    kernel.network.setFault(c, a, { cut: true });
    expect(sendRequest(a, POD, 81).result).toBeUndefined();
  });

  it("reaches a listener that opens during retries", () => {
    const { kernel, a, c } = withPod();
    c.powerOff();
    c.addUnit({ name: "server", program: respondWith("back"), restartDelay: 1 });
    const { x } = sendRequest(a, c.ip, 80, 0, 2 * SECOND);
    kernel.external(() => c.powerOn());
    kernel.runUntil(4 * SECOND);
    expect(x.response.value).toEqual({ ok: true, value: "back" });
  });
});

describe("closing while connecting", () => {
  it("fails pending requests at once, and the server never sees them", () => {
    const { kernel, a, b } = createTestNetwork();
    let seen = 0;
    b.start(
      "server",
      serving(80, () => {
        seen++;
      }),
    );
    const connection = idle(a).connect(b.ip, 80);
    const x = connection.start("hi");
    kernel.runUntil(300);
    connection.close();
    expect(x.response.value).toEqual({ ok: false, error: "closed" });
    expect(connection.start("again").response.value).toEqual({ ok: false, error: "closed" });
    kernel.runUntil(1 * SECOND);
    expect([seen, b.processes.get("server")?.connections.size, kernel.network.connections.size]).toEqual([
      0, 0, 0,
    ]);
  });

  it("leaves no connection on the server when the client dies", () => {
    const { kernel, a, b } = createTestNetwork();
    const server = b.start(
      "server",
      serving(80, () => {}),
    );
    const client = idle(a);
    client.connect(b.ip, 80).start("hi");
    kernel.runUntil(300);
    client.kill();
    kernel.runUntil(1 * SECOND);
    expect([server.connections.size, kernel.network.connections.size]).toEqual([0, 0]);
  });

  it("resets a client whose server dies between SYN and SYN-ACK", () => {
    const { kernel, a, b } = createTestNetwork();
    const server = b.start(
      "server",
      serving(80, () => {}),
    );
    const x = idle(a).connect(b.ip, 80).start("hi");
    kernel.runUntil(260);
    expect(server.connections.size).toBe(1);
    server.kill();
    kernel.runUntil(5 * MS);
    expect(x.response.value).toEqual({ ok: false, error: "reset" });
  });
});

describe("dialing through a proxy", () => {
  function proxied(targets: readonly { ip: string; port: number }[]) {
    const w = createTestNetwork();
    const attempts: number[] = [];
    const proxy = w.b.start("proxy", function* (p: Process) {
      p.listenProxy(6443, (_connection, attempt) => {
        attempts.push(attempt);
        return targets[attempt];
      });
      yield* forever();
    });
    w.c.start("server", respondWith("server"));
    return { ...w, proxy, attempts };
  }

  it("forwards to the target that the proxy picks", () => {
    const { a, c, attempts } = proxied([{ ip: "10.0.0.3", port: 80 }]);
    const { result, connection } = sendRequest(a, "10.0.0.2", 6443);
    expect(result).toEqual({ ok: true, value: "server" });
    expect(connection.route.map((h) => h.name)).toEqual(["a", "b", "c"]);
    expect(connection.server).toBe(c.processes.get("server"));
    expect(attempts).toEqual([0]);
  });

  it("tries the next target after a refusal, also locally and behind a translated port", () => {
    const { a, b, attempts } = proxied([
      { ip: "10.0.0.3", port: 81 },
      { ip: "10.0.0.2", port: 81 },
      { ip: "10.0.0.3", port: 80 },
    ]);
    b.packetRules = ({ port }) => (port === 443 ? { ip: b.ip, port: 6443 } : undefined);
    const { result, connection } = sendRequest(a, "10.0.0.2", 443);
    expect(result).toEqual({ ok: true, value: "server" });
    expect(connection.route.map((h) => h.name)).toEqual(["a", "b", "c"]);
    expect(attempts).toEqual([0, 1, 2]);
  });

  it("tries the next target after the proxy's connect timeout", () => {
    const w = createTestNetwork();
    const targets = ["10.0.0.1", "10.0.0.3", "10.0.0.2"];
    w.b.start("proxy", function* (p: Process) {
      p.listenProxy(6443, (_connection, attempt) => ({ ip: targets[attempt] ?? "", port: 80 }), 5 * SECOND);
      yield* forever();
    });
    const server = w.b.start("server", respondWith("server"));
    w.c.powerOff();
    const { x, connection } = sendRequest(w.a, "10.0.0.2", 6443, 20 * SECOND, 4 * SECOND);
    expect(x.response.settled).toBe(false);
    w.kernel.runUntil(w.kernel.now + 2 * SECOND);
    expect(x.response.value).toEqual({ ok: true, value: "server" });
    expect(connection.server).toBe(server);
    expect(connection.route.map((h) => h.name)).toEqual(["a", "b", "b"]);
  });

  it("is refused when the proxy has no target or runs out of retries", () => {
    const none = proxied([]);
    expect(sendRequest(none.a, "10.0.0.2", 6443).result).toEqual({ ok: false, error: "refused" });
    const bad = { ip: "10.0.0.3", port: 81 };
    const all = proxied([bad, bad, bad, bad, bad]);
    expect(sendRequest(all.a, "10.0.0.2", 6443).result).toEqual({ ok: false, error: "refused" });
    expect(all.attempts).toEqual([0, 1, 2]);
  });

  it("is reset when the proxy dies while forwarding", () => {
    const { kernel, a, proxy } = proxied([{ ip: "10.0.0.3", port: 80 }]);
    const x = idle(a).connect("10.0.0.2", 6443).start("hi");
    kernel.runUntil(300);
    proxy.kill();
    kernel.runUntil(5 * MS);
    expect(x.response.value).toEqual({ ok: false, error: "reset" });
  });

  it("can be aborted by the proxy although the target's host is down", () => {
    const { kernel, a, c } = proxied([{ ip: "10.0.0.3", port: 80 }]);
    const { connection } = sendRequest(a, "10.0.0.2", 6443);
    c.powerOff();
    const x = connection.start("hi", { timeout: 0 });
    kernel.runUntil(kernel.now + 1 * SECOND);
    expect(x.response.settled).toBe(false);
    connection.abort();
    kernel.runUntil(kernel.now + 1 * MS);
    expect(x.response.value).toEqual({ ok: false, error: "reset" });
  });

  it("can be aborted by the proxy while its target does not respond", () => {
    const { kernel, a, c } = proxied([{ ip: "10.0.0.3", port: 80 }]);
    c.powerOff();
    const { x, connection } = sendRequest(a, "10.0.0.2", 6443);
    connection.abort();
    connection.abort();
    kernel.runUntil(kernel.now + 1 * MS);
    expect(x.response.value).toEqual({ ok: false, error: "reset" });
  });
});

describe("dialing past firewalls", () => {
  const stopped = (w: ReturnType<typeof withPod>) =>
    w.kernel.trace.messagesSince(0).filter(({ kind }) => kind === "syn");

  it.each(["out", "in"] as const)(
    "gets no response when blocked on the way %s, and traces the blocking rule",
    (way) => {
      const w = withPod();
      const host = way === "out" ? w.a : w.c;
      host.packetFilter = (_packet, incoming) => (incoming === (way === "in") ? "deny" : undefined);
      const { result, x } = sendRequest(w.a, POD, 80, 20 * SECOND, 4 * SECOND);
      expect(result).toBeUndefined();
      // The SYN is retransmitted after 1 s, and again 2 s later.
      const found = stopped(w);
      expect(found.map(({ payload }) => payload)).toEqual(["deny", "deny", "deny"]);
      expect(found.every(({ dropped }) => dropped)).toBe(true);
      expect(found[0]?.route.map(({ name }) => name)).toEqual(way === "out" ? ["a"] : ["a", "c"]);
      expect(found[0]?.to?.name).toBe("pod");
      w.kernel.runUntil(30 * SECOND);
      expect(x.response.value).toEqual({ ok: false, error: "timeout" });
    },
  );

  it("connects once the filter is removed, and stays connected when it returns", () => {
    const w = withPod();
    w.c.packetFilter = () => "deny";
    const { connection, x } = sendRequest(w.a, POD, 80);
    w.c.packetFilter = undefined;
    w.kernel.runUntil(5 * SECOND);
    expect(x.response.value).toEqual({ ok: true, value: "pod" });
    w.c.packetFilter = () => "deny";
    const again = connection.start("who");
    w.kernel.runUntil(6 * SECOND);
    expect(again.response.value).toEqual({ ok: true, value: "pod" });
  });

  it("filters on the translated addresses", () => {
    const w = withPod();
    const seen: unknown[] = [];
    const masquerade = true;
    w.b.packetRules = ({ port }, incoming) =>
      incoming && port === 30080 ? { ip: POD, port: 80, masquerade } : undefined;
    w.c.packetFilter = (packet, incoming) => void seen.push({ ...packet, incoming });
    expect(sendRequest(w.a, w.b.ip, 30080).result).toEqual({ ok: true, value: "pod" });
    expect(seen).toEqual([{ protocol: "TCP", source: w.b.ip, ip: POD, port: 80, incoming: true }]);
    // If the pod is on the dialed node, its firewall sees the source before masquerading.
    seen.length = 0;
    w.c.packetRules = w.b.packetRules;
    expect(sendRequest(w.a, w.c.ip, 30080).result).toEqual({ ok: true, value: "pod" });
    expect(seen).toMatchObject([{ source: w.a.ip, ip: POD }]);
  });
});

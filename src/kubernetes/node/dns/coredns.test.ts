import { expect, it } from "vitest";
import type { Host } from "../../../machine/kernel/host";
import type { Process } from "../../../machine/kernel/process";
import { idle, createTestNetwork } from "../../../machine/kernel/test-network";
import { SECOND } from "../../../machine/kernel/time";
import { corednsProgram } from "./coredns";
import { COREFILE } from "./corefile";

/** CoreDNS on a host, with this configuration; there is no API server. */
function start(host: Host, corefile: () => string | undefined): { process: Process; printed: string[] } {
  const printed: string[] = [];
  const process = host.start("coredns", (started) => {
    started.output = (line) => void printed.push(typeof line === "string" ? line : line());
    return corednsProgram({ corefile, apiServer: { ip: "10.0.0.99", port: 6443 } })(started);
  });
  return { process, printed };
}

it.each([
  [undefined, "open /etc/coredns/Corefile: no such file or directory"],
  [".:53 {\n  forwards\n}", "/etc/coredns/Corefile:2 - Error during parsing: Unknown directive 'forwards'"],
])("exits on a missing or invalid Corefile", (text, why) => {
  const { process, printed } = start(createTestNetwork().a, () => text);
  expect(process.exited.value).toMatchObject({ code: 1 });
  expect(printed).toEqual([why]);
});

it("reloads a changed Corefile, and ignores an invalid one", () => {
  const { kernel, a } = createTestNetwork();
  let text = ".:53 {\n  hosts {\n    10.0.0.7 shop\n  }\n  reload\n}\n";
  const { printed } = start(a, () => text);
  const client = idle(a);
  const query = (): unknown => {
    const call = client.connect(a.ip, 53).start({ name: "shop" });
    kernel.runUntil(kernel.now + 1 * SECOND);
    return call.response.value;
  };
  kernel.runUntil(10 * SECOND);
  expect(query()).toMatchObject({ value: { addresses: ["10.0.0.7"] } });
  text = text.replace("10.0.0.7", "10.0.0.8");
  kernel.runUntil(60 * SECOND);
  expect(query()).toMatchObject({ value: { addresses: ["10.0.0.8"] } });
  expect(printed).toEqual(expect.arrayContaining(["[INFO] Reloading", "[INFO] Reloading complete"]));
  text = text.replace("hosts", "hostz");
  kernel.runUntil(120 * SECOND);
  expect(query()).toMatchObject({ value: { addresses: ["10.0.0.8"] } });
  expect(printed.join("\n")).toMatch(/Corefile changed but reload failed: .*Unknown directive 'hostz'$/m);
});

it("fails a query that two servers forward to each other", () => {
  const { kernel, a, b } = createTestNetwork();
  const { printed } = start(a, () => `. {\n  log\n  forward . ${b.ip}\n}`);
  start(b, () => `. {\n  forward . ${a.ip}\n}`);
  kernel.runUntil(10 * SECOND);
  const call = idle(a).connect(a.ip, 53).start({ name: "x" });
  kernel.runUntil(20 * SECOND);
  expect(call.response.value).toMatchObject({ value: { code: "SERVFAIL" } });
  expect(printed.at(-1)).toContain('"A IN x. udp 19 false 512" SERVFAIL');
});

const forwardingTo = (server: string): string => COREFILE.replace("/etc/resolv.conf", server);

it.each(["127.0.0.1", "127.0.0.53:53", "10.0.0.1"])("exits if it forwards to itself at %s", (server) => {
  const { kernel, a } = createTestNetwork();
  const { process, printed } = start(a, () => forwardingTo(server));
  kernel.runUntil(10 * SECOND);
  expect(process.exited.value).toMatchObject({ code: 1 });
  expect(printed.at(-1)).toMatch(
    /^\[FATAL\] plugin\/loop: Loop \([\d.:]+ -> :53\) detected for zone "\.", .*"HINFO \d+\.\d+\."$/,
  );
});

it("exits if a reload forms a loop through another server", () => {
  const { kernel, a, b } = createTestNetwork();
  let text = COREFILE;
  const { process } = start(a, () => text);
  start(b, () => `. {\n  forward . ${a.ip}\n}`);
  kernel.runUntil(10 * SECOND);
  expect(process.alive).toBe(true);
  text = forwardingTo(b.ip);
  kernel.runUntil(60 * SECOND);
  expect(process.exited.value).toMatchObject({ code: 1 });
});

it.each([
  ["a working server", forwardingTo("10.0.0.2")],
  ["a server that is down", forwardingTo("10.0.0.3")],
  ["itself, without the loop plugin", forwardingTo("127.0.0.1").replace("loop", "")],
  ["itself, for another zone only", COREFILE.replace("forward .", "forward corp 127.0.0.1\nforward .")],
])("keeps running if it forwards to %s", (_, text) => {
  const { kernel, a, b } = createTestNetwork();
  start(b, () => COREFILE);
  const { process } = start(a, () => text);
  kernel.runUntil(60 * SECOND);
  expect(process.alive).toBe(true);
});

it("listens only on the addresses of the bind plugin", () => {
  const { kernel, a } = createTestNetwork();
  let text = COREFILE.replace("errors", "bind 127.0.0.1");
  start(a, () => text);
  kernel.runUntil(10 * SECOND);
  const client = idle(a);
  const queries = ["127.0.0.1", a.ip].map((ip) => client.connect(ip, 53).start({ name: "x" }));
  kernel.runUntil(11 * SECOND);
  expect(queries.map(({ response }) => response.value?.ok)).toEqual([true, false]);
  text = COREFILE;
  kernel.runUntil(70 * SECOND);
  const afterReload = client.connect(a.ip, 53).start({ name: "x" });
  kernel.runUntil(71 * SECOND);
  expect(afterReload.response.value?.ok).toBe(true);
});

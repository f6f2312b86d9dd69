import { expect, it } from "vitest";
import { boundIps, type BindAddresses } from "./bind-address";
import type { Host } from "./host";
import { createTestNetwork, idle } from "./test-network";
import { SECOND } from "./time";

it.each<[BindAddresses, readonly string[] | undefined]>([
  [[], undefined],
  [[undefined], undefined],
  [["127.0.0.1"], ["127.0.0.1"]],
  [
    ["localhost:80", "127.0.0.2"],
    ["127.0.0.1", "127.0.0.2"],
  ],
  [["http://localhost:80"], ["127.0.0.1"]],
  [["::1"], ["127.0.0.1"]],
  [["[::1]:80"], ["127.0.0.1"]],
  [["127.0.0.1:81"], undefined],
  [["127.0.0.1:80", "81", ":82"], ["127.0.0.1"]],
  ...["80", ":80", "*:80", "0.0.0.0", "[::]:80", "::", "", "web-0.web"].map(
    (any): [BindAddresses, undefined] => [["127.0.0.1", any], undefined],
  ),
])("binds port 80 with %j to %j", (addresses, ips) => {
  expect(boundIps(addresses, 80)).toEqual(ips);
});

const POD = "10.244.1.2";

/** A server in a pod on host `a`, and a function that sends it a request. */
function serve(...addresses: readonly string[]) {
  const network = createTestNetwork();
  const { kernel, a } = network;
  a.addAddress(POD);
  idle(a, "server", POD).listen(80, (exchange) => exchange.respond("hello"), undefined, addresses);
  let clients = 0;
  const request = (host: Host, source: string, ip: string, port = 80): unknown => {
    const { response } = idle(host, `client-${++clients}`, source).connect(ip, port).start("hi");
    kernel.runUntil(kernel.now + SECOND);
    return response.value?.ok === true ? response.value.value : response.value?.error;
  };
  return { ...network, request };
}

it.each([
  ["0.0.0.0", "hello", "hello"],
  ["127.0.0.1", "hello", "refused"],
  [POD, "refused", "hello"],
])("bound to %s: localhost gives %s, and the pod's IP %s", (address, atLocalhost, atPodIp) => {
  const { a, request } = serve(address);
  expect(request(a, POD, "127.0.0.1")).toBe(atLocalhost);
  expect(request(a, POD, POD)).toBe(atPodIp);
  expect(request(a, a.ip, POD)).toBe(atPodIp);
});

it("refuses a connection to the node's localhost that is translated to a loopback listener", () => {
  for (const [address, result] of [
    ["0.0.0.0", "hello"],
    ["127.0.0.1", "refused"],
  ] as const) {
    const { a, request } = serve(address);
    a.packetRules = ({ port }) => (port === 8080 ? { ip: POD, port: 80 } : undefined);
    expect(request(a, a.ip, "127.0.0.1", 8080)).toBe(result);
  }
});

it("lets a proxy in the same pod forward to a loopback listener", () => {
  const { a, request } = serve("127.0.0.1");
  idle(a, "proxy", POD).listenProxy(8080, () => ({ ip: "127.0.0.1", port: 80 }));
  expect(request(a, a.ip, POD, 8080)).toBe("hello");
});

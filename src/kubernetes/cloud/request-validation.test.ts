import { expect, it } from "vitest";
import { PORTS } from "../../shared/kubernetes/ports";
import { fakeWorld } from "../../testing/harness/fake-world";
import { Cloud } from "./cloud";

const IP = "10.255.0.1";

it.each([
  ["PUT", "disks/data", undefined],
  ["PUT", "disks/data", { gib: "5", zone: "zone-a" }],
  ["PATCH", "disks/data", null],
  ["POST", "attachments", "disk=data"],
  ["DELETE", "attachments", undefined],
  ["POST", "routes", { cidr: "10.244.1.0/16", machine: "worker-1" }],
  ["PUT", "load-balancers/web", { service: "default/web", machines: [], ports: [80] }],
])("rejects %s %s with %j and keeps serving", (method, path, body) => {
  const world = fakeWorld();
  const size = { cpuMilli: 4000, memoryBytes: 1024 ** 3, latency: 100, bootTime: 0 };
  const host = world.kernel.network.addHost({ name: "cloud", ip: IP, kind: "test", ...size });
  host.powerOn();
  host.start("cloud", new Cloud(host).program);
  let status = 0;
  world.master.start("curl", function* (process) {
    const request = { method, path: `/v1/${path}`, query: {}, headers: {}, body };
    const response = yield* process.connect(IP, PORTS.cloud.port).call(request, { timeout: 1_000_000 });
    status = response.ok ? (response.value as { status: number }).status : 0;
  });
  world.run(2);
  expect(status).toBe(400);
});

import { afterAll, expect, it, vi } from "vitest";
import { baseName } from "../../shared/text/path";
import { PORTS } from "../../shared/kubernetes/ports";
import { Host } from "../../machine/kernel/host";
import { ClusterHarness } from "../../testing/harness/cluster-harness";

const opened = new Set<string>();
const endpoints: { host: Host; ip: string; port: number | string }[] = [];
const openPort = Host.prototype.openPort;
const watched = vi.spyOn(Host.prototype, "openPort").mockImplementation(function open(
  this: Host,
  ip,
  listener,
) {
  opened.add(`${baseName(listener.process.name)} ${listener.port}`);
  endpoints.push({ host: this, ip, port: listener.port });
  return openPort.call(this, ip, listener);
});
afterAll(() => watched.mockRestore());

const world = new ClusterHarness({ masters: 1, workers: 1, workload: "none" });

it("PORTS lists exactly the ports that components listen on", () => {
  world.run(120_000_000);
  const known = Object.values(PORTS).map(({ by, port }) => `${by} ${port}`);
  const unlisted = [...opened].filter((each) => !known.includes(each));
  expect(unlisted, "add them to PORTS in shared/kubernetes/ports.ts").toEqual([]);
  expect(known.filter((each) => !opened.has(each))).toEqual([]);
});

it.each([
  ["SOCKS", { socks: { host: "localhost", port: 80 } }],
  ["SSH", { method: "stay" }],
  ["SSH with a path", { method: "get", path: "/etc/hosts" }],
  ["DNS", { name: "kubernetes.io", type: "A" }],
  ["etcd", { method: "range", key: "/" }],
  ["HTTP", { method: "GET", path: "/", query: {}, headers: {}, body: undefined }],
])("no component crashes on an unexpected %s request", (_, request) => {
  const before = endpoints.filter(
    ({ host, ip, port }) => typeof port === "number" && host.listener(ip, port),
  );
  const listeners = () => before.map(({ host, ip, port }) => host.listener(ip, port)?.process.id);
  const known = listeners();
  for (const { host, ip, port } of before)
    host.listener(ip, port)?.process.connect(ip, port).start(request, { timeout: 1_000_000 });
  world.run(2_000_000);
  expect(before.length).toBeGreaterThan(15);
  expect(listeners()).toEqual(known);
});

import { beforeEach, describe, expect, it } from "vitest";
import { DISKS_PER_MACHINE } from "../api/kinds/storage-class";
import type { Host } from "../../machine/kernel/host";
import type { Task } from "../../machine/kernel/task";
import type { Result } from "../../shared/result";
import { fakeWorld } from "../../testing/harness/fake-world";
import { Cloud } from "./cloud";
import { CloudClient, REGION, type CloudError } from "./cloud-api";

let world: ReturnType<typeof fakeWorld>;
let cloud: Cloud;
let machines: Host[];

beforeEach(() => {
  world = fakeWorld();
  const add = (name: string, ip: string): Host => {
    const size = { cpuMilli: 4000, memoryBytes: 8 * 1024 ** 3 };
    const host = world.kernel.network.addHost({ name, ip, kind: "test", ...size, latency: 100, bootTime: 0 });
    host.powerOn();
    return host;
  };
  const host = add("cloud", "10.255.0.1");
  cloud = new Cloud(host);
  host.start("cloud", cloud.program);
  machines = [1, 2, 3].map((i) => add(`worker-${i}`, `10.0.1.${i}`));
  machines.forEach((machine, i) => cloud.addMachine(machine, i < 2 ? "zone-a" : "zone-b"));
});

type Order = (client: CloudClient) => Task<Result<unknown, CloudError>>;

/** Sends several requests concurrently, and returns their results or errors. */
function sendAll(...requests: Order[]): unknown[] {
  const results: unknown[] = requests.map(() => "no answer");
  requests.forEach((make, i) =>
    world.master.start(`customer-${world.kernel.newPid()}`, function* (process) {
      const result = yield* make(new CloudClient(process, "10.255.0.1"));
      results[i] = result.ok ? result.value : `${result.error.code}: ${result.error.message}`;
    }),
  );
  world.run(15);
  return results;
}

const make: Order = (c) => c.ensureDisk("data", { gib: 5, zone: "zone-a" });
const attach =
  (machine: string): Order =>
  (c) =>
    c.attachDisk("data", machine);
const detach =
  (machine: string, force?: boolean): Order =>
  (c) =>
    c.detachDisk("data", machine, force);
const onMachine = (i: number) => machines[i - 1]?.devices.get("data");

describe("a disk", () => {
  it("is created idempotently and can be expanded", () => {
    const disk = { name: "data", zone: "zone-a", gib: 5 };
    expect(sendAll(make, make)).toEqual([disk, disk]);
    expect(sendAll((c) => c.resizeDisk("data", 8))).toEqual([{ ...disk, gib: 8 }]);
    expect(sendAll(make)).toEqual([{ ...disk, gib: 8 }]);
    expect(sendAll((c) => c.disk("data"))).toEqual([{ ...disk, gib: 8 }]);
    expect(sendAll((c) => c.deleteDisk("data"))).toEqual([undefined]);
    expect(sendAll((c) => c.disk("data"))).toEqual([undefined]);
    expect(sendAll((c) => c.deleteDisk("data"))).toEqual([undefined]);
  });

  it.each<[string, Order, string]>([
    ["no size", (c) => c.ensureDisk("x", { gib: 0, zone: "zone-a" }), "400: a disk has 1 to 65536 GiB"],
    ["half a GiB", (c) => c.ensureDisk("x", { gib: 1.5, zone: "zone-a" }), "400: a disk has 1 to 65536 GiB"],
    ["an unknown zone", (c) => c.ensureDisk("x", { gib: 1, zone: "moon" }), "400: zone moon does not"],
    [
      "a conflicting size",
      (c) => c.ensureDisk("data", { gib: 9, zone: "zone-a" }),
      "409: disk data already exists",
    ],
    ["a smaller size", (c) => c.resizeDisk("data", 4), "400: disk data cannot become smaller"],
    ["an unknown disk", (c) => c.attachDisk("x", "worker-1"), "404: disk x not found"],
    ["an unknown machine", attach("worker-9"), "404: machine worker-9 not found"],
    [
      "a machine in another zone",
      attach("worker-3"),
      "400: disk data is in zone-a, machine worker-3 in zone-b",
    ],
  ])("is refused with %s", (_what, request, why) => {
    sendAll(make);
    expect(sendAll(request).join()).toContain(why);
  });

  it("is attached only to the first machine that requests it", () => {
    sendAll(make);
    const [first, second] = sendAll(attach("worker-1"), attach("worker-2"));
    expect(first).toMatchObject({ machine: "worker-1", attached: true });
    expect(second).toBe("409: disk data is already attached to machine worker-1");
    expect(onMachine(1)?.medium.bytes).toBe(5 * 1024 ** 3);
    expect(sendAll((c) => c.deleteDisk("data"))).toEqual(["409: disk data is attached to machine worker-1"]);
    expect(sendAll(detach("worker-2"), detach("worker-1"))).toEqual([undefined, undefined]);
    expect(sendAll(attach("worker-2"))).toMatchObject([{ machine: "worker-2" }]);
    expect(onMachine(1)).toBeUndefined();
  });

  it("is attached to several machines if it is shared", () => {
    sendAll((c) => c.ensureDisk("data", { gib: 1, zone: REGION, shared: true }));
    expect(sendAll(attach("worker-1"), attach("worker-3"))).toMatchObject([
      { shared: true },
      { shared: true },
    ]);
    onMachine(1)!.medium.content = "written";
    expect(onMachine(3)?.medium.content).toBe("written");
    expect(sendAll(detach("worker-1"))).toEqual([undefined]);
    expect(onMachine(1)).toBeUndefined();
    expect(onMachine(3)?.gone).toBe(false);
    expect(sendAll((c) => c.deleteDisk("data"))).toEqual(["409: disk data is attached to machine worker-3"]);
  });

  it("cannot be detached while mounted, unless forced or powered off", () => {
    sendAll(make, attach("worker-1"));
    sendAll(attach("worker-1"));
    const device = onMachine(1)!;
    device.open = true;
    expect(sendAll(detach("worker-1"))).toEqual(["409: disk data is still mounted on machine worker-1"]);
    expect(sendAll(detach("worker-1", true))).toEqual([undefined]);
    expect(device.gone).toBe(true);
    sendAll(attach("worker-1"));
    onMachine(1)!.open = true;
    machines[0]!.powerOff();
    expect(sendAll(detach("worker-1"))).toEqual([undefined]);
  });

  it("keeps its data after its machine is removed", () => {
    sendAll(make);
    sendAll(attach("worker-1"));
    onMachine(1)!.medium.content = "written";
    cloud.removeMachine("worker-1");
    expect(sendAll(attach("worker-2"))).toMatchObject([{ machine: "worker-2" }]);
    expect(onMachine(2)?.medium.content).toBe("written");
  });

  it("can be attached in any zone if it is regional", () => {
    sendAll((c) => c.ensureDisk("data", { gib: 1, zone: REGION }));
    expect(sendAll(attach("worker-3"))).toMatchObject([{ machine: "worker-3", attached: true }]);
    sendAll(detach("worker-3"));
    expect(sendAll(attach("worker-1"))).toMatchObject([{ machine: "worker-1", attached: true }]);
  });

  it("cannot be attached beyond the per-machine limit", () => {
    const names = Array.from({ length: DISKS_PER_MACHINE + 1 }, (_, i) => `d${i}`);
    sendAll(
      ...names.map(
        (name): Order =>
          (c) =>
            c.ensureDisk(name, { gib: 1, zone: "zone-a" }),
      ),
    );
    const results = sendAll(
      ...names.map(
        (name): Order =>
          (c) =>
            c.attachDisk(name, "worker-1"),
      ),
    );
    const refused = results.filter((result) => typeof result === "string");
    expect(refused).toEqual(["409: machine worker-1 has 24 disks: no more can be attached"]);
    expect(machines[0]?.devices.size).toBe(DISKS_PER_MACHINE);
  });
});

import { beforeEach, describe, expect, it } from "vitest";
import { DISKS_PER_MACHINE } from "../api/kinds/storage-class";
import type { Host } from "../kernel/host";
import type { Task } from "../kernel/task";
import type { Result } from "../../shared/result";
import { fakeWorld } from "../testing/fake-world";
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
function order(...orders: Order[]): unknown[] {
  const answers: unknown[] = orders.map(() => "no answer");
  orders.forEach((make, i) =>
    world.master.start(`customer-${world.kernel.newPid()}`, function* (process) {
      const answer = yield* make(new CloudClient(process, "10.255.0.1"));
      answers[i] = answer.ok ? answer.value : `${answer.error.code}: ${answer.error.message}`;
    }),
  );
  world.run(15);
  return answers;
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
  it("is made once, however often it is ordered, and grows", () => {
    const disk = { name: "data", zone: "zone-a", gib: 5 };
    expect(order(make, make)).toEqual([disk, disk]);
    expect(order((c) => c.resizeDisk("data", 8))).toEqual([{ ...disk, gib: 8 }]);
    expect(order(make)).toEqual([{ ...disk, gib: 8 }]);
    expect(order((c) => c.disk("data"))).toEqual([{ ...disk, gib: 8 }]);
    expect(order((c) => c.deleteDisk("data"))).toEqual([undefined]);
    expect(order((c) => c.disk("data"))).toEqual([undefined]);
    expect(order((c) => c.deleteDisk("data"))).toEqual([undefined]);
  });

  it.each<[string, Order, string]>([
    ["no size", (c) => c.ensureDisk("x", { gib: 0, zone: "zone-a" }), "400: a disk has 1 to 65536 GiB"],
    ["half a GiB", (c) => c.ensureDisk("x", { gib: 1.5, zone: "zone-a" }), "400: a disk has 1 to 65536 GiB"],
    ["a zone that is none", (c) => c.ensureDisk("x", { gib: 1, zone: "moon" }), "400: zone moon does not"],
    [
      "another size",
      (c) => c.ensureDisk("data", { gib: 9, zone: "zone-a" }),
      "409: disk data already exists",
    ],
    ["less than it has", (c) => c.resizeDisk("data", 4), "400: disk data cannot become smaller"],
    ["a disk that is none", (c) => c.attachDisk("x", "worker-1"), "404: disk x not found"],
    ["a machine that is none", attach("worker-9"), "404: machine worker-9 not found"],
    ["a machine elsewhere", attach("worker-3"), "400: disk data is in zone-a, machine worker-3 in zone-b"],
  ])("is refused with %s", (_what, wish, why) => {
    order(make);
    expect(order(wish).join()).toContain(why);
  });

  it("is attached to one machine at a time: the one that asked first", () => {
    order(make);
    const [first, second] = order(attach("worker-1"), attach("worker-2"));
    expect(first).toMatchObject({ machine: "worker-1", attached: true });
    expect(second).toBe("409: disk data is already attached to machine worker-1");
    expect(onMachine(1)?.medium.bytes).toBe(5 * 1024 ** 3);
    expect(order((c) => c.deleteDisk("data"))).toEqual(["409: disk data is attached to machine worker-1"]);
    expect(order(detach("worker-2"), detach("worker-1"))).toEqual([undefined, undefined]);
    expect(order(attach("worker-2"))).toMatchObject([{ machine: "worker-2" }]);
    expect(onMachine(1)).toBeUndefined();
  });

  it("is attached to several machines if it is shared", () => {
    order((c) => c.ensureDisk("data", { gib: 1, zone: REGION, shared: true }));
    expect(order(attach("worker-1"), attach("worker-3"))).toMatchObject([{ shared: true }, { shared: true }]);
    onMachine(1)!.medium.content = "written";
    expect(onMachine(3)?.medium.content).toBe("written");
    expect(order(detach("worker-1"))).toEqual([undefined]);
    expect(onMachine(1)).toBeUndefined();
    expect(onMachine(3)?.gone).toBe(false);
    expect(order((c) => c.deleteDisk("data"))).toEqual(["409: disk data is attached to machine worker-3"]);
  });

  it("stays where it is mounted, unless it is forced or the power is gone", () => {
    order(make, attach("worker-1"));
    order(attach("worker-1"));
    const device = onMachine(1)!;
    device.open = true;
    expect(order(detach("worker-1"))).toEqual(["409: disk data is still mounted on machine worker-1"]);
    expect(order(detach("worker-1", true))).toEqual([undefined]);
    expect(device.gone).toBe(true);
    order(attach("worker-1"));
    onMachine(1)!.open = true;
    machines[0]!.powerOff();
    expect(order(detach("worker-1"))).toEqual([undefined]);
  });

  it("outlives its machine, with what is on it", () => {
    order(make);
    order(attach("worker-1"));
    onMachine(1)!.medium.content = "written";
    cloud.removeMachine("worker-1");
    expect(order(attach("worker-2"))).toMatchObject([{ machine: "worker-2" }]);
    expect(onMachine(2)?.medium.content).toBe("written");
  });

  it("can be reached from every zone, if it is ordered for the region", () => {
    order((c) => c.ensureDisk("data", { gib: 1, zone: REGION }));
    expect(order(attach("worker-3"))).toMatchObject([{ machine: "worker-3", attached: true }]);
    order(detach("worker-3"));
    expect(order(attach("worker-1"))).toMatchObject([{ machine: "worker-1", attached: true }]);
  });

  it("finds no room on a machine that has too many", () => {
    const names = Array.from({ length: DISKS_PER_MACHINE + 1 }, (_, i) => `d${i}`);
    order(
      ...names.map(
        (name): Order =>
          (c) =>
            c.ensureDisk(name, { gib: 1, zone: "zone-a" }),
      ),
    );
    const answers = order(
      ...names.map(
        (name): Order =>
          (c) =>
            c.attachDisk(name, "worker-1"),
      ),
    );
    const refused = answers.filter((answer) => typeof answer === "string");
    expect(refused).toEqual(["409: machine worker-1 has 24 disks: no more can be attached"]);
    expect(machines[0]?.devices.size).toBe(DISKS_PER_MACHINE);
  });
});

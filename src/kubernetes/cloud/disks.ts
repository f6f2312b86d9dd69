import type { ApiResponse } from "../../shared/http/http";
import { DISKS_PER_MACHINE } from "../api/kinds/storage-class";
import { BlockDevice, type Medium } from "../../machine/kernel/block-device";
import type { Host } from "../../machine/kernel/host";
import type { Kernel } from "../../machine/kernel/kernel";
import { seededHash } from "../../machine/kernel/seeded-hash";
import type { Task } from "../../machine/kernel/task";
import { MS, SECOND, type Micros } from "../../machine/kernel/time";
import { REGION, type Attachment, type CloudDisk, type DiskSpec } from "./cloud-api";
import { done, failed } from "./responses";

const GIB = 1024 * 1024 * 1024;
const LARGEST_GIB = 65_536;
/** Base durations. Jitter adds up to 100%. */
const CREATION_TIME = 1500 * MS;
const DELETION_TIME = 1 * SECOND;
const RESIZE_TIME = 3 * SECOND;
const ATTACH_TIME = 2 * SECOND;
const DETACH_TIME = 2500 * MS;

interface RentedDisk {
  readonly name: string;
  readonly zone: string;
  readonly shared: boolean;
  readonly medium: Medium;
  /** Block devices by machine; undefined while attaching. Only shared disks have several entries. */
  readonly holders: Map<string, BlockDevice | undefined>;
}

export interface CloudDiskSpec extends DiskSpec {
  readonly name: string;
}

/** A machine that disks can be attached to. */
interface Place {
  readonly host: Host;
  readonly zone: string;
}

/** Zonal and regional disks. A disk attaches to one machine at a time unless it is shared, and outlives machines. */
export class Disks {
  readonly #kernel: Kernel;
  readonly #machines: ReadonlyMap<string, Place>;
  readonly #disks = new Map<string, RentedDisk>();

  constructor(kernel: Kernel, machines: ReadonlyMap<string, Place>) {
    this.#kernel = kernel;
    this.#machines = machines;
  }

  get all(): readonly CloudDisk[] {
    return [...this.#disks.values()].map(describe);
  }

  /** Adds a disk directly, such as one that predates the first API request. */
  provide({ name, gib, zone, shared = false }: CloudDiskSpec): void {
    const medium = { bytes: gib * GIB, content: undefined };
    this.#disks.set(name, { name, zone, shared, medium, holders: new Map() });
  }

  /** Detaches the disks of a removed machine, without deleting them. */
  release(machine: string): void {
    for (const disk of this.#disks.values()) this.#unplug(disk, machine);
  }

  /** Serves requests for `disks` and `attachments`. */
  *handle(what: string, name: string, body: unknown): Task<ApiResponse> {
    switch (what) {
      case "GET disks":
        return name === "" ? done(this.all) : this.#diskResponse(name);
      case "PUT disks":
        return yield* this.#ensure(name, body as DiskSpec);
      case "PATCH disks":
        return yield* this.#resize(name, (body as DiskSpec).gib);
      case "DELETE disks":
        return yield* this.#delete(name);
      case "POST attachments":
        return yield* this.#attach(body as Attachment);
      case "DELETE attachments":
        return yield* this.#detach(body as Attachment);
      default:
        return failed(404, `no such operation: ${what}`);
    }
  }

  #diskResponse(name: string): ApiResponse {
    const disk = this.#disks.get(name);
    return disk === undefined ? notFound(name) : done(describe(disk));
  }

  *#ensure(name: string, { gib, zone, shared = false }: DiskSpec): Task<ApiResponse> {
    if (name === "") return failed(400, "a disk needs a name");
    const problem = sizeProblem(gib);
    if (problem !== undefined) return problem;
    if (zone !== REGION && ![...this.#machines.values()].some((m) => m.zone === zone)) {
      return failed(400, `zone ${zone} does not exist`);
    }
    if (!this.#disks.has(name)) yield this.#time("create", name, CREATION_TIME);
    // A retry after a slow response may have created it already; names are unique.
    const known = this.#disks.get(name);
    if (known === undefined) this.provide({ name, gib, zone, shared });
    else if (known.zone !== zone || known.medium.bytes < gib * GIB) {
      return failed(409, `disk ${name} already exists with another size or zone`);
    }
    return this.#diskResponse(name);
  }

  *#resize(name: string, gib: number): Task<ApiResponse> {
    const problem = sizeProblem(gib);
    if (problem !== undefined) return problem;
    yield this.#time("resize", name, RESIZE_TIME);
    const disk = this.#disks.get(name);
    if (disk === undefined) return notFound(name);
    if (gib * GIB < disk.medium.bytes) return failed(400, `disk ${name} cannot become smaller`);
    disk.medium.bytes = gib * GIB;
    return this.#diskResponse(name);
  }

  *#delete(name: string): Task<ApiResponse> {
    yield this.#time("delete", name, DELETION_TIME);
    const disk = this.#disks.get(name);
    for (const machine of disk?.holders.keys() ?? [])
      return failed(409, `disk ${name} is attached to machine ${machine}`);
    this.#disks.delete(name);
    return done(undefined);
  }

  *#attach({ disk: name, machine }: Attachment): Task<ApiResponse> {
    const disk = this.#disks.get(name);
    const place = this.#machines.get(machine);
    if (disk === undefined) return notFound(name);
    if (place === undefined) return failed(404, `machine ${machine} not found`);
    if (disk.zone !== place.zone && disk.zone !== REGION) {
      return failed(400, `disk ${name} is in ${disk.zone}, machine ${machine} in ${place.zone}`);
    }
    const { holders } = disk;
    const [other] = holders.keys();
    if (other !== undefined && !holders.has(machine) && !disk.shared) {
      return failed(409, `disk ${name} is already attached to machine ${other}`);
    }
    if (!holders.has(machine) && this.#countOn(machine) >= DISKS_PER_MACHINE) {
      return failed(409, `machine ${machine} has ${DISKS_PER_MACHINE} disks: no more can be attached`);
    }
    if (holders.get(machine) !== undefined) return this.#diskResponse(name);
    // The first request reserves the disk, however long attaching takes.
    holders.set(machine, undefined);
    yield this.#time(`attach ${machine}`, name, ATTACH_TIME);
    if (!holders.has(machine)) return failed(409, `disk ${name} was detached from machine ${machine}`);
    if (holders.get(machine) === undefined) {
      const device = new BlockDevice(place.host, disk.medium);
      holders.set(machine, device);
      place.host.devices.set(name, device);
    }
    return this.#diskResponse(name);
  }

  *#detach({ disk: name, machine, force }: Attachment): Task<ApiResponse> {
    yield this.#time(`detach ${machine}`, name, DETACH_TIME);
    const disk = this.#disks.get(name);
    // Already detached counts as success.
    if (disk?.holders.has(machine) !== true) return done(undefined);
    if (disk.holders.get(machine)?.open === true && force !== true) {
      return failed(409, `disk ${name} is still mounted on machine ${machine}`);
    }
    this.#unplug(disk, machine);
    return done(undefined);
  }

  #unplug({ name, holders }: RentedDisk, machine: string): void {
    const device = holders.get(machine);
    if (device !== undefined) {
      device.gone = true;
      this.#machines.get(machine)?.host.devices.delete(name);
    }
    holders.delete(machine);
  }

  #countOn(machine: string): number {
    return [...this.#disks.values()].filter(({ holders }) => holders.has(machine)).length;
  }

  #time(what: string, name: string, shortest: Micros): Micros {
    const [drawn] = seededHash(this.#kernel.seed, `${what} ${name}`);
    return shortest + (drawn % shortest);
  }
}

function describe({ name, zone, shared, medium, holders }: RentedDisk): CloudDisk {
  const disk = { name, zone, gib: medium.bytes / GIB, ...(shared && { shared }) };
  const [first] = holders;
  return first === undefined ? disk : { ...disk, machine: first[0], attached: first[1] !== undefined };
}

function sizeProblem(gib: number): ApiResponse | undefined {
  const fits = Number.isSafeInteger(gib) && gib >= 1 && gib <= LARGEST_GIB;
  return fits ? undefined : failed(400, `a disk has 1 to ${LARGEST_GIB} GiB, in whole ones`);
}

const notFound = (name: string): ApiResponse => failed(404, `disk ${name} not found`);

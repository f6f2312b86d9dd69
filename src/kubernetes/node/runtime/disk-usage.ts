/** Computes a machine's disk usage: files, emptyDirs, images and container writes. */
import type { Host } from "../../../machine/kernel/host";
import { FILE_LIMIT } from "../../../machine/userland/filesystem/disk-files";
import { BLOCK, DISK_BYTES, diskSpaces, usedBy, type DiskSpace } from "../../../machine/kernel/disk-space";
import { imagesOn } from "./image-store";
import { containersOn } from "./shims";

/** The kubelet's default eviction threshold. Below it, the disk is shown as full. */
const LOW = DISK_BYTES * 0.15;

const inBlocks = (bytes: number): number => Math.ceil(bytes / BLOCK) * BLOCK;

/** A log that consumes all free disk space until it is removed or truncated. */
export class RunawayLog {
  size = 0;

  asText(): string {
    return "DEBUG request failed, trying again\n".repeat(100);
  }
}

class DiskUsage implements DiskSpace {
  readonly #host: Host;
  /** False if the last count left more space than text files can consume. */
  #mayBeLow = false;

  constructor(host: Host) {
    this.#host = host;
  }

  get #isNode(): boolean {
    return this.#host.kind !== "workstation";
  }

  runtimeBytes(): number {
    const images = new Map(imagesOn(this.#host).map(({ id, size }) => [id, size]));
    const sizes = [...images.values(), ...containersOn(this.#host).map(({ written }) => written)];
    return sizes.reduce((sum, size) => sum + inBlocks(size), 0);
  }

  available(): number {
    const { disk, kernel, name } = this.#host;
    const files = disk.list("/").map((path) => disk.read(path));
    const used = files.reduce<number>((sum, file) => sum + inBlocks(usedBy(file)), this.runtimeBytes());
    const log = files.find((file) => file instanceof RunawayLog);
    if (log !== undefined) log.size += Math.max(0, DISK_BYTES - used);
    const available = log === undefined ? Math.max(0, DISK_BYTES - used) : 0;
    // Writes from the page to the workstation must succeed even if its disk is full.
    this.#mayBeLow = this.#isNode && available < LOW;
    kernel.faults.note("disk-full", name, this.#mayBeLow);
    return available;
  }

  grant(before: number, wanted: number): number {
    if (wanted <= inBlocks(before) || (wanted <= FILE_LIMIT && !this.#mayBeLow)) return wanted;
    const capacity = this.available() + inBlocks(before);
    this.#mayBeLow = this.#isNode;
    return Math.min(wanted, capacity);
  }

  changed(): void {
    if (this.#mayBeLow) this.available();
  }
}

export function diskUsageOf(host: Host): DiskSpace {
  const space = diskSpaces.get(host.disk) ?? new DiskUsage(host);
  diskSpaces.set(host.disk, space);
  return space;
}

/** Disk space accounting. It starts only when usage is queried or a large file is written. */
import { Lazy } from "../../shared/lazy";
import { isRecord } from "../../shared/data/record";
import type { Disk } from "./disk";
import type { Host } from "./host";

export const NO_SPACE = "No space left on device";
export const DISK_BYTES = 102_350 * 1024 * 1024;
export const BLOCK = 4096;
/** The directory where `du` finds images and the containers' writable layers. */
export const RUNTIME_FOLDER = "/var/lib/containerd";

export interface DiskSpace {
  /** Counts the free bytes. */
  available(): number;
  runtimeBytes(): number;
  /** Returns how many of the `wanted` bytes a file of size `before` may have. */
  grant(before: number, wanted: number): number;
  /** Called when a file was written or removed. */
  changed(): void;
}

/** The disks for which accounting has started. */
export const diskSpaces = new WeakMap<Disk, DiskSpace>();

/** Starts accounting for a machine's disk. */
export const diskSpaceOf = new Lazy<(host: Host) => DiskSpace>("the count of a disk's space");

/** The declared size of a non-text file, if it has one. */
export const statedSize = (content: unknown): number | undefined =>
  isRecord(content) && typeof content["size"] === "number" ? content["size"] : undefined;

/** The bytes that a file occupies: less than its size if sparse. An emptyDir reports the total of its files. */
export function usedBy(content: unknown): number {
  if (typeof content === "string") return content.length;
  const used = isRecord(content) ? content["used"] : undefined;
  return typeof used === "number" ? used : (statedSize(content) ?? 0);
}

/** A placeholder that stores only the size of a large file. */
export const largeFile = (size: number, used = size): object => ({ size, used, asText: () => "\0" });

/** How full a machine's disk is. Nobody counts before somebody asks, or writes a large file. */
import { Late } from "../../shared/late";
import { isRecord } from "../../shared/record";
import type { Disk } from "./disk";
import type { Host } from "./host";

export const NO_SPACE = "No space left on device";
export const DISK_BYTES = 102_350 * 1024 * 1024;
export const BLOCK = 4096;
/** Where `du` finds images, and what containers have written. */
export const RUNTIME_FOLDER = "/var/lib/containerd";

export interface DiskSpace {
  /** Counts the free bytes. */
  available(): number;
  runtimeBytes(): number;
  /** How many of the wanted bytes a file can have that has `before`. */
  grant(before: number, wanted: number): number;
  /** A file was written or removed. */
  changed(): void;
}

/** Of the disks that are counted. */
export const diskSpaces = new WeakMap<Disk, DiskSpace>();

/** From now on this machine's disk is counted. */
export const diskSpaceOf = new Late<(host: Host) => DiskSpace>("the count of a disk's space");

/** How large a file says it is that holds no text; undefined: it says nothing. */
export const statedSize = (content: unknown): number | undefined =>
  isRecord(content) && typeof content["size"] === "number" ? content["size"] : undefined;

/** What a file takes: less than its size if it has holes. An emptyDir says it of all its files. */
export function usedBy(content: unknown): number {
  if (typeof content === "string") return content.length;
  const used = isRecord(content) ? content["used"] : undefined;
  return typeof used === "number" ? used : (statedSize(content) ?? 0);
}

/** A file too large to be kept: only its size is. */
export const largeFile = (size: number, used = size): object => ({ size, used, asText: () => "\0" });

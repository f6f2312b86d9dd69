/** Files that store only their size, but still consume disk space. */
import type { Task } from "../../kernel/task";
import { diskSpaceOf, largeFile, usedBy } from "../../kernel/disk-space";
import type { ShellIo } from "../shell/shell-io";
import { MAX_FILE_CHARS } from "../shell/streams";

/** Disk write throughput in bytes per microsecond. */
export const DISK_SPEED = 500;

/** Creates a file of `size` bytes, or fills the disk and throws. `used` is smaller for sparse files. */
export function fill(io: ShellIo, path: string, size: number, used = size): void {
  if (path === "/dev/null") return;
  if (size <= MAX_FILE_CHARS) return io.files.write(path, "\0".repeat(size));
  diskSpaceOf.get()(io.process.host);
  io.files.put(path, largeFile(size, used));
}

/** Grows the stdout file by `bytes` if that is too large to store as text. @returns whether it handled the write */
export function* pour(io: ShellIo, bytes: number): Task<boolean> {
  const path = io.outFile;
  if (path === undefined || bytes <= MAX_FILE_CHARS || io.files.stat(path)?.kind !== "file") return false;
  const perSecond = DISK_SPEED * 1_000_000;
  for (let left = bytes; left > 0; left -= perSecond) {
    const piece = Math.min(left, perSecond);
    yield* io.labour(Math.ceil(piece / DISK_SPEED));
    fill(io, path, usedBy(io.files.content(path)) + piece);
  }
  return true;
}

/** Formats a size like `du -h` and `ls -h`, rounding up: `4.0K`, `95G`. */
export function humanSize(bytes: number): string {
  let [size, unit] = [bytes, -1];
  while (size >= 1024 && unit < 3) [size, unit] = [size / 1024, unit + 1];
  if (unit < 0) return String(size);
  return `${size <= 9.9 ? (Math.ceil(size * 10) / 10).toFixed(1) : Math.ceil(size)}${"KMGT".charAt(unit)}`;
}

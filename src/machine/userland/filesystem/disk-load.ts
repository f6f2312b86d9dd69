/** Simulates the disk load of a program that syncs after each block. */
import { SLOW_DISK, VERY_SLOW_DISK } from "../../../shared/contracts/faults";
import type { Task } from "../../kernel/task";
import { MS, SECOND, type Micros } from "../../kernel/time";
import { DISK_SPEED } from "./large-files";
import type { ShellIo } from "../shell/shell-io";

/** How long a disk can burst above its sustained rate, like a cloud disk. */
const BURST: Micros = 10 * SECOND;
/** The time that a disk takes to drain its queue. */
const QUEUE: Micros = 100 * MS;

/**
 * Waits as long as writing `size` bytes in synced blocks takes. Calls `wrote` with the total every second; it may
 * throw.
 */
export function* writeSynced(io: ShellIo, size: number, block: number, wrote: (bytes: number) => void): Task {
  const { disk } = io.process.host;
  const each = disk.fsyncTime + Math.round(block / DISK_SPEED);
  const whole = Math.ceil(size / block) * each;
  for (let spent = 0; spent < whole; spent += SECOND) {
    const time = Math.min(SECOND, whole - spent);
    disk.saturate(spent < BURST ? SLOW_DISK : VERY_SLOW_DISK, time + QUEUE);
    yield* io.labour(time);
    wrote(Math.min(size, Math.floor((spent + time) / each) * block));
  }
}

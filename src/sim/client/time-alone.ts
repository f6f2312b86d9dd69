import { KernelEvent } from "../kernel/event-queue";
import type { Kernel } from "../kernel/kernel";

const NOBODY = new KernelEvent(0, 0, 0, 0, true);

/**
 * From here on the current task acts in nobody's name: for loops that look at the clock. Else all that they find
 * would seem to follow from what once started the loop.
 */
export function actByTimeAlone(kernel: Kernel): void {
  kernel.adopt(NOBODY);
}

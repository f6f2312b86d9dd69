import { KernelEvent } from "../kernel/event-queue";
import type { Kernel } from "../kernel/kernel";

const NOBODY = new KernelEvent(0, 0, 0, 0, true);

/**
 * Detaches the current task from its causing event. Timer-driven loops call this, so that their effects are not
 * attributed to the event that started the loop.
 */
export function actByTimeAlone(kernel: Kernel): void {
  kernel.adopt(NOBODY);
}

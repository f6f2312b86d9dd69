import { KernelEvent } from "../../machine/kernel/event-queue";
import type { Kernel } from "../../machine/kernel/kernel";

const NO_CAUSE = new KernelEvent(0, 0, 0, 0, true);

/**
 * Detaches the current task from its causing event. Timer-driven loops call this, so that their effects are not
 * attributed to the event that started the loop.
 */
export function clearCause(kernel: Kernel): void {
  kernel.adopt(NO_CAUSE);
}

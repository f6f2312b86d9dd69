import type { TimeGuard } from "../../shared/controller-timeout";
import { Lazy } from "../../shared/lazy";
import type { Kernel } from "../../machine/kernel/kernel";

/** Returns the guard for a pod's code. Hosts that can terminate a whole thread, such as the page, provide none. */
export const controllerWatchdog = new Lazy<(kernel: Kernel, pod: string) => TimeGuard>(
  "the real-time limit of users' code",
);

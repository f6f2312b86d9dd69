import { Lazy } from "../../../shared/lazy";
import type { Exchange } from "../../../machine/kernel/connection";
import type { Process } from "../../../machine/kernel/process";
import type { Task } from "../../../machine/kernel/task";

/** The lazily loaded `port-forward` implementation. */
export const portForwarding = new Lazy<(runtime: Process, exchange: Exchange, sandboxId: string) => Task>(
  "the forwarding of ports",
);

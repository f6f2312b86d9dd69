import { Lazy } from "../../../shared/lazy";
import type { Exchange } from "../../kernel/connection";
import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";

/** The lazily loaded `port-forward` implementation. */
export const portForwarding = new Lazy<(runtime: Process, exchange: Exchange, sandboxId: string) => Task>(
  "the forwarding of ports",
);

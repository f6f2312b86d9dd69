import { Lazy } from "../../../shared/lazy";
import type { Exchange } from "../../kernel/connection";
import type { Process } from "../../kernel/process";
import type { Task } from "../../kernel/task";

/** Connects whoever is at the other end of an exchange to ports of a pod (`port-forward`). */
export const portForwarding = new Lazy<(runtime: Process, exchange: Exchange, sandboxId: string) => Task>(
  "the forwarding of ports",
);

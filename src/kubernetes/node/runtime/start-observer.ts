import type { Kernel } from "../../../machine/kernel/kernel";
import type { Process } from "../../../machine/kernel/process";
import type { Future } from "../../../machine/kernel/future";
import type { ContainerConfig, SandboxConfig } from "./cri/types";

export interface StartAttempt {
  readonly sandbox: SandboxConfig;
  readonly config: ContainerConfig;
  /** Absent if the container could not be started. */
  readonly shim?: { readonly process: Process | undefined; readonly term: Future<void> };
  /** The executable, if its absence prevented the start. */
  readonly missingProgram?: string | undefined;
}

/** Observers of every attempt to start a container in a cluster. They must not influence the run. */
export const startObservers = new WeakMap<Kernel, (attempt: StartAttempt) => void>();

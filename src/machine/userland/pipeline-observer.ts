import type { Process } from "../kernel/process";
import type { Script } from "../shell/script";

/** Called before `script[index]` runs. The returned function is called afterwards, unless the script exits. */
type PipelineObserver = (
  script: Script,
  index: number,
  functions: ReadonlyMap<string, unknown>,
) => () => void;

/** Observers of the shells inside a process. They must not influence the run. */
export const pipelineObservers = new WeakMap<Process, PipelineObserver>();

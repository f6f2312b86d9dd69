import type { MasterProcedure, MasterStep, MasterStepFact } from "../../shared/contracts/masters";
import { err, ok, type Result } from "../../shared/result";
import type { Host } from "../../machine/kernel/host";
import type { Process } from "../../machine/kernel/process";
import { TIMED_OUT, within, type Task } from "../../machine/kernel/task";
import { MINUTE, SECOND, type Micros } from "../../machine/kernel/time";
import { Shell } from "../../tools/terminal/shell";
import { Pipe } from "../../machine/userland/shell/pipe";
import type { Screen } from "../../machine/userland/system";
import type { Cluster } from "../cluster";
import { machineOf } from "../machines/node-disk";

/** This timeout exceeds the programs' own timeouts, so it only ends a command that hangs. */
const LINE_TIMEOUT = 15 * MINUTE;
/** The retries outlast a leader election, and the 5 s for which etcd requires members to have been connected. */
const ATTEMPTS = 3;
const RETRY_DELAY = 5 * SECOND;

/** A command's stdout, or its error message. */
export type LineResult = Result<string, string>;

export const sshLine = ({ name }: Host, command: string): string => `ssh ${name} ${command}`;

/** Shortens stderr for a caption by dropping warnings and hints. Only the exit code decides whether a step failed. */
function errorMessage(stderr: string): string | undefined {
  const lines = stderr.split("\n").flatMap((line) => line.trim() || []);
  const errors = new Set(lines.filter((line) => /^\[?error\b/i.test(line)));
  return errors.size > 0 ? [...errors].join("\n") : lines.at(-1);
}

export function* withRetries(attempt: () => Task<LineResult>): Task<LineResult> {
  for (let count = 1; ; count++) {
    const result = yield* attempt();
    if (result.ok || count === ATTEMPTS) return result;
    yield RETRY_DELAY;
  }
}

/** Runs the steps of one procedure on the workstation, and reports their progress. */
export class StepRunner {
  readonly cluster: Cluster;
  readonly #process: Process;
  readonly #procedure: MasterProcedure;
  #latest: MasterStepFact | undefined;
  /** The step that made the procedure fail. All later steps are its rollback. */
  failure: MasterStepFact | undefined;

  constructor(cluster: Cluster, process: Process, procedure: MasterProcedure) {
    this.cluster = cluster;
    this.#process = process;
    this.#procedure = procedure;
  }

  /** Runs a command line in a new shell, without reporting a step. */
  *shell(line: string, timeout: Micros = LINE_TIMEOUT): Task<LineResult> {
    const process = this.#process;
    const keyboard = new Pipe(process.kernel, false);
    keyboard.end();
    let [stdout, stderr] = ["", ""];
    const screen: Screen = {
      width: 200,
      tty: false,
      keyboard,
      out: (text) => void (stdout += text),
      err: (text) => void (stderr += text),
      *edit(): Task<undefined> {},
    };
    const shell = new Shell(machineOf(process.host));
    const code = yield* within(process.spawn("line", shell.run(process, line, screen)).done, timeout);
    shell.hangUp();
    if (code === TIMED_OUT) return err("timed out");
    return code === 0 ? ok(stdout.trim()) : err(errorMessage(stderr) ?? `exit status ${code}`);
  }

  /** Reports a step's progress while `task` runs. The default task runs `line` with retries. */
  *step(
    step: MasterStep,
    line: string,
    task: Task<LineResult> = withRetries(() => this.shell(line)),
  ): Task<LineResult> {
    this.report(step, "started", line);
    const result = yield* task;
    this.report(step, result.ok ? "done" : "failed", line, result.ok ? "" : result.error);
    return result;
  }

  /** Reports a step that takes no time and cannot fail. */
  instantStep(step: MasterStep, action: () => void): void {
    this.report(step, "started");
    action();
    this.report(step, "done");
  }

  /** Fails the procedure because of the latest step, unless it has already failed. */
  fail(): void {
    this.failure ??= this.#latest;
  }

  report(step: MasterStep, status: MasterStepFact["status"], line = "", error = ""): void {
    const { operation, host } = this.#procedure;
    this.#latest = { operation, host, step, line, status, error, isRollback: this.failure !== undefined };
    this.cluster.masterProcedures[0] = { operation, host, current: this.#latest };
    this.#process.fact("master-step", host, this.#latest);
  }
}

import type { Process } from "../../../../../machine/kernel/process";
import type { Task } from "../../../../../machine/kernel/task";
import { emptyPipe } from "../../../../../machine/userland/shell/pipe";
import type { ContainerContext } from "../../container-context";
import type { ExecResult } from "../../cri/types";
import type { Output } from "./io";
import { runCommand } from "./session";

/** Runs a command to completion and captures its output, for probes and hooks. */
export function* execute(
  process: Process,
  context: ContainerContext,
  command: readonly string[],
): Task<ExecResult> {
  let [output, stderr] = ["", ""];
  const out: Output = (text) => (output += text);
  const err: Output = (text) => {
    output += text;
    stderr += text;
  };
  const streams = { input: emptyPipe(process.kernel), out, err };
  const exitCode = yield* runCommand(process, context, command, streams);
  return { exitCode, output, stderr };
}

import type { Cluster } from "../../../cluster/cluster";
import { MINUTE, SECOND } from "../../../machine/kernel/time";

/** Terminal columns, enough to keep kubectl's messages on one line. */
const WIDTH = 400;
const TIMEOUT = 5 * MINUTE;

export interface ShellResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Runs a command line on the workstation, advancing virtual time until it exits. */
export function runShell(cluster: Cluster, id: string, line: string): ShellResult {
  const { kernel, machines } = cluster;
  const output = { out: "", err: "" };
  let code: number | undefined;
  machines.terminals.listen(id, {
    output: (stream, text) => void (output[stream === "out" ? "out" : "err"] += text),
    edit: () => undefined,
    exit: (ended) => void (code = ended),
  });
  const started = cluster.apply({ type: "shell", id, session: "try", line, width: WIDTH });
  if (!started.ok) throw new Error(started.error);
  const end = kernel.now + TIMEOUT;
  while (code === undefined && kernel.now < end) kernel.runUntil(kernel.now + SECOND / 10);
  return {
    code: code ?? 1,
    out: output.out,
    err: code === undefined ? `${output.err}the command timed out` : output.err,
  };
}

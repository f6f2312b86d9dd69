import type { Cluster } from "../../sim/cluster/cluster";
import { MINUTE, SECOND } from "../../sim/kernel/time";

/** Columns of the terminal: kubectl's messages are not to be cut. */
const WIDTH = 400;
const TIMEOUT = 5 * MINUTE;

/** What came of a line. */
export interface ShellResult {
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

/** Types a line on the operator's workstation, and lets time pass until it has ended. */
export function runShell(cluster: Cluster, id: string, line: string): ShellResult {
  const { kernel, machines } = cluster;
  const said = { out: "", err: "" };
  let code: number | undefined;
  machines.terminals.listen(id, {
    output: (stream, text) => void (said[stream === "out" ? "out" : "err"] += text),
    edit: () => undefined,
    exit: (ended) => void (code = ended),
  });
  const begun = cluster.apply({ type: "shell", id, session: "try", line, width: WIDTH });
  if (!begun.ok) throw new Error(begun.error);
  const end = kernel.now + TIMEOUT;
  while (code === undefined && kernel.now < end) kernel.runUntil(kernel.now + SECOND / 10);
  return {
    code: code ?? 1,
    out: said.out,
    err: code === undefined ? `${said.err}it does not end` : said.err,
  };
}

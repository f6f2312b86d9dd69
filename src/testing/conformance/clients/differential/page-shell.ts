import type { Cluster } from "../../../../cluster/cluster";
import { PageTerminal } from "../../../harness/page-terminal";
import type { ClientResult } from "../programs";

/** The timeout of each command line, in virtual time. */
const TIMEOUT_SECONDS = 700;

/** Runs the page's terminal headlessly, for comparison with real clients. */
export class PageShell {
  readonly #cluster: Cluster;
  readonly #terminal: PageTerminal;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    this.#terminal = new PageTerminal(cluster, "test");
  }

  write(name: string, text: string): void {
    const written = this.#cluster.apply({ type: "write-file", path: `/root/${name}`, text });
    if (!written.ok) throw new Error(written.error);
  }

  run(line: string): ClientResult {
    const typed = this.#terminal.type(line);
    if (typed.finish(TIMEOUT_SECONDS))
      return { code: typed.code as number, stdout: typed.out, stderr: typed.err };
    return { code: -1, stdout: typed.out, stderr: `${typed.err}(did not end)` };
  }
}

/** Stubs for unsupported programs that exercises use. Each prints a notice and an alternative. */
import type { ShellProgram } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";

const MACHINES =
  "Kubarium's machines already exist: list them with kubectl get nodes, and log in with ssh NAME";

const INSTEAD: Readonly<Record<string, string>> = {
  brew: "Kubarium's tools are already installed: continue with the next step",
  conntrack:
    "Kubarium has no conntrack table: use ss -tan for open connections and iptables-save for the rules",
  figlet: "Kubarium does not simulate figlet: use echo",
  getcap:
    "Kubarium has no file capabilities: see /proc/1/status in a container, and decode it with capsh --decode",
  htop: "Kubarium does not simulate htop: use top -b -n1 or ps",
  k3d: MACHINES,
  k9s: "Kubarium has no full-screen terminal programs: use the stage or kubectl get pods -w",
  tcpdump:
    "Kubarium does not simulate packet capture: the stage shows each message; see also ss -tln and iptables-save",
  pstree: "Kubarium has no process tree: use ps -ef for processes and crictl ps for containers",
  tmux: "Kubarium's terminal has no panes: append & to run a command in the background",
  multipass: MACHINES,
  vagrant: MACHINES,
};

export const unmodelled: ReadonlyMap<string, ShellProgram> = new Map(
  Object.entries(INSTEAD).map(([name, words]): [string, ShellProgram] => [
    name,
    function* run(io) {
      return reportToolError(io, words);
    },
  ]),
);

/** Stubs for unsupported programs that exercises use. Each prints a notice and an alternative. */
import type { ShellProgram } from "../../userland/shell/shell-io";
import { reportToolError } from "../../userland/tools/inputs";

const MACHINES =
  "Kubarium's machines are there already: kubectl get nodes names them, and ssh NAME leads to one";

const INSTEAD: Readonly<Record<string, string>> = {
  brew: "Kubarium's programs are there already: go on with the next step",
  conntrack:
    "Kubarium keeps no table of connections: ss -tan shows those that are open, iptables-save the rules",
  figlet: "Kubarium writes no large letters: echo says the same",
  getcap:
    "Kubarium's files have no capabilities: /proc/1/status has those of a container, capsh --decode names them",
  htop: "Kubarium draws no bars: top -b -n1 and ps show what runs, in text",
  k3d: MACHINES,
  k9s: "Kubarium draws no screens in its terminal: the stage shows the same, and so does kubectl get pods -w",
  tcpdump:
    "Kubarium has no packets to catch: the stage shows each message; ss -tln and iptables-save help, too",
  pstree: "Kubarium's processes have no parents: ps -ef lists them, crictl ps says whose they are",
  tmux: "Kubarium's terminal has no panes: a command with & behind it runs beside the next one",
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

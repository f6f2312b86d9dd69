/** Programs that exercises call and that do nothing here: each says so, and what does the same. */
import type { ShellProgram } from "../../userland/shell-io";
import { misused } from "../../userland/tools/inputs";

const INSTEAD: Readonly<Record<string, string>> = {
  figlet: "Kubarium writes no large letters: echo says the same",
  htop: "Kubarium draws no bars: top -b -n1 and ps show what runs, in text",
  tcpdump:
    "Kubarium has no packets to catch: the stage shows each message; ss -tln and iptables-save help, too",
  telnet: "Kubarium has no telnet: nc -zv HOST PORT and curl HOST:PORT tell whether somebody listens",
  vagrant: "Kubarium's machines are there already: kubectl get nodes names them, and ssh NAME leads to one",
};

export const unmodelled: ReadonlyMap<string, ShellProgram> = new Map(
  Object.entries(INSTEAD).map(([name, words]): [string, ShellProgram] => [
    name,
    function* run(io) {
      yield* [];
      return misused(io, words);
    },
  ]),
);

import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { world } from "../../../machine/world";

const HELP = `  kubectl (alias k)          manages the cluster through the API server
  etcdctl, etcdutl           manage etcd and its data (run source etcd.env first)
  ssh master-1 [COMMAND]     opens a shell on a node; scp FILE master-1: copies a file to it
  crictl ps -a, crictl logs  show this machine's containers and their logs
  systemctl restart kubelet  restarts a service on this machine
  iptables-save              lists the packet rules of this machine
  journalctl -u kubelet      shows a service's logs
  vi FILE, kubectl edit      open the editor
  watch -n 2 COMMAND         runs a command repeatedly
  curl http://ADDRESS:PORT   sends an HTTP request in the simulated network
  xdg-open http://ADDRESS    shows a page in the browser, beside the stage
  curl -L k8s.io/examples/   lists the example manifests for kubectl apply -f URL`;

const SHELL = `\
  cat ls cp mv rm mkdir touch tee head tail wc sort uniq grep cut tr sed awk diff xargs base64 jq openssl tar …

Pipes, > >> < 2>, here-documents, && || ;, variables, $(…), $((…)), *, {1..5}, for, while and if work as in bash.`;

/** Lists the available commands. */
export function* help(io: ShellIo): Task<number> {
  const where = io.state.login ? io.place.system.hostname : "the operator's workstation";
  const tools = [...world.tools.get()].flatMap(([name, tool]) =>
    tool.help === undefined ? [] : `  ${`${name} ${tool.help[0]}`.padEnd(27)}${tool.help[1]}`,
  );
  const lines = [...HELP.split("\n"), ...tools, SHELL].filter((line) => {
    const [, program] = /^ {2}([\w-]+)/.exec(line) ?? [];
    return program === undefined || io.known(program) !== undefined;
  });
  io.out(`This is ${where}. Available commands:\n\n${lines.join("\n")}\n`);
  io.out(
    io.state.login
      ? "Ctrl+C interrupts a command. Type exit to log out.\n"
      : "Tab completes, Ctrl+R searches, Ctrl+C stops. Files in /root are kept until the page is closed.\n",
  );
  return 0;
}

import type { Task } from "../../kernel/task";
import type { ShellIo } from "../../userland/shell/shell-io";
import { world } from "../../world";

const HELP = `  kubectl (alias k)          talks to the API servers, as the real one does
  etcdctl, etcdutl           talk to the etcd members (source etcd.env), and work on their data
  ssh master-1 [COMMAND]     a shell on a machine of the cluster; scp FILE master-1: brings files there
  crictl ps -a, crictl logs  what the container runtime of this machine has
  systemctl restart kubelet  starts a service of this machine anew
  iptables-save              lists the packet rules of this machine
  journalctl -u kubelet      shows what a service of this machine has written
  vi FILE, kubectl edit      open the editor
  watch -n 2 COMMAND         runs a command again and again
  curl http://ADDRESS:PORT   asks an address of the simulated network
  xdg-open http://ADDRESS    shows a page in the browser, beside the stage
  curl -L k8s.io/examples/   lists the manifests that kubectl apply -f finds at their addresses`;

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
  io.out(`This is ${where}. What runs here:\n\n${lines.join("\n")}\n`);
  io.out(
    io.state.login
      ? "Ctrl+C stops what runs, exit leaves this machine.\n"
      : "Tab completes, Ctrl+R searches, Ctrl+C stops. Files live in /root until the page is closed.\n",
  );
  return 0;
}

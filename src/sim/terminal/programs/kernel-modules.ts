/** What somebody does to a machine before Kubernetes comes onto it: modules of the kernel, swap, its name. */
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../../userland/shell-io";
import { misused } from "../../userland/tools/inputs";

/** Modules that are loaded, a line each. */
const LOADED = "/proc/modules";
const AT_FIRST = ["overlay", "br_netfilter", "nf_conntrack", "xt_comment"];

const loaded = (io: ShellIo): readonly string[] => io.files.read(LOADED)?.trim().split("\n") ?? AT_FIRST;

export function* modprobe(io: ShellIo): Task<number> {
  const names = io.args.filter((arg) => !arg.startsWith("-"));
  if (names.length === 0) return misused(io, "no module name given");
  const without = io.args.includes("-r");
  const others = loaded(io).filter((name) => !names.includes(name));
  io.files.write(LOADED, `${(without ? others : [...names, ...others]).join("\n")}\n`);
  return 0;
}

export function* lsmod(io: ShellIo): Task<number> {
  io.out("Module                  Size  Used by\n");
  for (const name of loaded(io)) io.out(`${name.padEnd(19)} 32768  0\n`);
  return 0;
}

/** No machine here has swap: there is none to show, or to turn on or off. */
export function* swapoff(): Task<number> {
  return 0;
}

/** `service kubelet status` */
export function* service(io: ShellIo): Task<number> {
  const [name, verb] = io.args;
  if (name === undefined || verb === undefined) return misused(io, "usage: service NAME COMMAND");
  return yield* io.run(["systemctl", verb, name]);
}

/** Tools that prepare a machine for Kubernetes: kernel modules, swap and hostname. */
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError, notSimulated } from "../../../machine/userland/tools/inputs";

const LOADED: readonly string[] = ["overlay", "br_netfilter", "nf_conntrack", "xt_comment"];

export function* modprobe(io: ShellIo): Task<number> {
  const names = io.args.filter((arg) => !arg.startsWith("-"));
  if (names.length === 0) return reportToolError(io, "no module name given");
  const without = io.args.some((arg) => /^(?:-[a-z]*r[a-z]*|--remove)$/.test(arg));
  const changed = names.find((name) => LOADED.includes(name.replaceAll("-", "_")) === without);
  return changed === undefined ? 0 : notSimulated(io, `${without ? "unloading" : "loading"} ${changed}`);
}

export function* lsmod(io: ShellIo): Task<number> {
  io.out("Module                  Size  Used by\n");
  for (const name of LOADED) io.out(`${name.padEnd(19)} 32768  0\n`);
  return 0;
}

/** Swap is not simulated. Only queries succeed, as does `-a` if /etc/fstab lists no swap. */
export function* swapon(io: ShellIo): Task<number> {
  const namesDevice = io.args.some((arg) => /^(?:[^-]|-[LU])/.test(arg));
  const enablesAll = io.args.some((arg) => /^(?:-[a-z]*a[a-z]*|--all)$/.test(arg));
  const isConfigured = /^[ \t]*[^#\s]\S*[ \t]+\S+[ \t]+swap\b/m.test(io.files.read("/etc/fstab") ?? "");
  return namesDevice || (enablesAll && isConfigured) ? notSimulated(io, "swap") : 0;
}

/** A no-op, because machines have no swap. */
export function* swapoff(): Task<number> {
  return 0;
}

/** `service kubelet status` */
export function* service(io: ShellIo): Task<number> {
  const [name, verb] = io.args;
  if (name === undefined || verb === undefined) return reportToolError(io, "usage: service NAME COMMAND");
  return yield* io.run(["systemctl", verb, name]);
}

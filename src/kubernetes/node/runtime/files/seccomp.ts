/** Evaluates a seccomp profile for the few simulated system calls. */
import { baseName } from "../../../../shared/text/path";
import { readJson } from "../../../../shared/data/read-json";
import { at, recordsIn, textIn, textsIn } from "../../../../shared/data/record";
import type { Host } from "../../../../machine/kernel/host";
import { unixTime } from "../../../../machine/userland/text/dates";
import type { ContainerConfig } from "../cri/types";
import { containersOn } from "../shims";
import { seccompOf, type SystemCall } from "./confinement";
import { userOf } from "./container-user";

/** Equivalent syscalls and their x86-64 numbers. The variant used depends on the libc. */
const NUMBERS: Readonly<Record<SystemCall, Readonly<Record<string, number>>>> = {
  execve: { execve: 59 },
  accept: { accept4: 288, accept: 43 },
  mkdir: { mkdir: 83, mkdirat: 258 },
  rmdir: { rmdir: 84, unlinkat: 263 },
  unlink: { unlink: 87, unlinkat: 263 },
  rename: { rename: 82, renameat: 264, renameat2: 316 },
  chmod: { chmod: 90, fchmodat: 268 },
  chown: { chown: 92, lchown: 94, fchownat: 260 },
};

interface Held {
  /** The profile as of container start. */
  readonly profile: unknown;
  /** The most recently started program. */
  program: string;
}

const held = new WeakMap<ContainerConfig, Held>();

/** The number and action of the first variant of `call` that the profile names, else the default action. */
function actionFor(profile: unknown, call: SystemCall): readonly [number: number, action: string] {
  const calls = Object.entries(NUMBERS[call]);
  for (const [name, number] of calls) {
    const rule = recordsIn(at(profile, "syscalls")).find((one) =>
      textsIn(one["names"] ?? [one["name"]]).includes(name),
    );
    if (rule !== undefined) return [number, textIn(rule, "action")];
  }
  return [calls[0]?.[1] ?? 0, textIn(profile, "defaultAction")];
}

function log(host: Host, config: ContainerConfig, program: string, call: number): void {
  const { journal, kernel } = host;
  const { uid, gid } = userOf(config);
  const { pid = 0 } = containersOn(host).find((one) => one.config === config)?.process ?? {};
  const text =
    `audit: type=1326 audit(${unixTime(kernel.now).toFixed(3)}:${journal.count}): auid=4294967295 uid=${uid} ` +
    `gid=${gid} ses=4294967295 pid=${pid} comm="${baseName(program)}" exe="${program}" sig=0 arch=c000003e ` +
    `syscall=${call} compat=0 code=0x7ffc0000`;
  journal.add({ at: kernel.now, unit: "kernel", pid: 0, text });
}

export function allows(
  host: Host,
  config: ContainerConfig,
  call: SystemCall,
  program: string | undefined,
): boolean {
  const known = held.get(config) ?? { profile: readJson(seccompOf(host, config)), program: "" };
  held.set(config, known);
  if (call === "execve" && program !== undefined) known.program = program;
  const [number, action] = actionFor(known.profile, call);
  if (action === "SCMP_ACT_LOG") log(host, config, program ?? known.program, number);
  return action === "SCMP_ACT_LOG" || action === "SCMP_ACT_ALLOW";
}

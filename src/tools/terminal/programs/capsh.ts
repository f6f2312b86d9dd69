/** `capsh --decode=MASK`: decodes a capability mask from /proc/PID/status. */
import type { Task } from "../../../machine/kernel/task";
import { CAPABILITIES } from "../../../machine/userland/process/capabilities";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";
import { reportToolError } from "../../../machine/userland/tools/inputs";

export function* capsh(io: ShellIo): Task<number> {
  const [, digits] = /^--decode=(?:0x)?([\da-f]{1,16})$/i.exec(io.args.join(" ")) ?? [];
  if (digits === undefined)
    return reportToolError(io, "Kubarium supports only --decode=MASK, with up to 16 hexadecimal digits");
  const mask = BigInt(`0x${digits}`);
  const names = CAPABILITIES.filter((_, bit) => ((mask >> BigInt(bit)) & 1n) === 1n);
  io.out(`0x${digits.padStart(16, "0")}=${names.map((name) => `CAP_${name}`).join(",")}\n`.toLowerCase());
  return 0;
}

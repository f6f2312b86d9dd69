/** `ipcalc 10.0.0.11/24`: the range that an address lies in. */
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../../userland/shell-io";

const dotted = (address: number): string =>
  [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join(".");

export function* ipcalc(io: ShellIo): Task<number> {
  yield* [];
  const [text = "", length = "24"] = (io.args.find((arg) => !arg.startsWith("-")) ?? "").split("/");
  const address = text.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
  if (dotted(address) !== text) return io.complain(`INVALID ADDRESS: ${text}`);
  if (!/^(?:[12]?\d|30)$/.test(length)) return io.complain(`INVALID MASK1: ${length}`);
  const rest = 0xff_ff_ff_ff >>> Number(length);
  const first = address & ~rest;
  const facts = {
    Address: text,
    Netmask: `${dotted(~rest)} = ${length}`,
    Wildcard: dotted(rest),
    Network: `${dotted(first)}/${length}`,
    HostMin: dotted(first + 1),
    HostMax: dotted(first + rest - 1),
    Broadcast: dotted(first + rest),
    "Hosts/Net": rest - 1,
  };
  for (const [name, value] of Object.entries(facts)) io.out(`${`${name}:`.padEnd(10)} ${value}\n`);
  return 0;
}

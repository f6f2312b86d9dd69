/** `ipcalc 10.0.0.11/24`: the range that an address lies in. */
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../../userland/shell-io";

const dotted = (address: number): string =>
  [24, 16, 8, 0].map((shift) => (address >>> shift) & 255).join(".");

export function* ipcalc(io: ShellIo): Task<number> {
  yield* [];
  const [text = "", length = "24"] = io.args
    .filter((arg) => !arg.startsWith("-"))
    .flatMap((arg) => arg.split("/"));
  const address = text.split(".").reduce((sum, part) => sum * 256 + Number(part), 0);
  if (dotted(address) !== text) return io.complain(`INVALID ADDRESS: ${text}`);
  if (!/^(?:[12]?\d|3[0-2])$/.test(length)) return io.complain(`INVALID MASK1: ${length}`);
  const rest = length === "32" ? 0 : 0xff_ff_ff_ff >>> Number(length);
  const first = address & ~rest;
  // The smallest ranges keep no addresses for the network and for broadcasts.
  const kept = rest > 1 ? 1 : 0;
  const facts = {
    Address: text,
    Netmask: `${dotted(~rest)} = ${length}`,
    Wildcard: dotted(rest),
    ...(rest === 0
      ? { Hostroute: text }
      : {
          Network: `${dotted(first)}/${length}`,
          HostMin: dotted(first + kept),
          HostMax: dotted(first + rest - kept),
        }),
    ...(kept > 0 && { Broadcast: dotted(first + rest) }),
    "Hosts/Net": rest + 1 - 2 * kept,
  };
  for (const [name, value] of Object.entries(facts)) io.out(`${`${name}:`.padEnd(10)} ${value}\n`);
  return 0;
}

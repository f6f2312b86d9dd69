/** `ipcalc 10.0.0.11/24`: shows an address's subnet. */
import { ipNumber, ipText } from "../../../shared/encoding/ipv4";
import type { Task } from "../../../machine/kernel/task";
import type { ShellIo } from "../../../machine/userland/shell/shell-io";

export function* ipcalc(io: ShellIo): Task<number> {
  const [text = "", length = "24"] = io.args
    .filter((arg) => !arg.startsWith("-"))
    .flatMap((arg) => arg.split("/"));
  const address = ipNumber(text);
  if (ipText(address) !== text) return io.printError(`INVALID ADDRESS: ${text}`);
  if (!/^(?:[12]?\d|3[0-2])$/.test(length)) return io.printError(`INVALID MASK1: ${length}`);
  const rest = length === "32" ? 0 : 0xff_ff_ff_ff >>> Number(length);
  const first = address & ~rest;
  // /31 and /32 subnets do not reserve network and broadcast addresses.
  const kept = rest > 1 ? 1 : 0;
  const facts = {
    Address: text,
    Netmask: `${ipText(~rest)} = ${length}`,
    Wildcard: ipText(rest),
    ...(rest === 0
      ? { Hostroute: text }
      : {
          Network: `${ipText(first)}/${length}`,
          HostMin: ipText(first + kept),
          HostMax: ipText(first + rest - kept),
        }),
    ...(kept > 0 && { Broadcast: ipText(first + rest) }),
    "Hosts/Net": rest + 1 - 2 * kept,
  };
  for (const [name, value] of Object.entries(facts)) io.out(`${`${name}:`.padEnd(10)} ${value}\n`);
  return 0;
}

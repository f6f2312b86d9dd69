/** Names that no other run of the command has, as Go makes them for files in `/tmp`. */
import { nthSuffix, randomSuffix } from "../../api/notation/names";
import type { Process } from "../../kernel/process";
import { seededHash } from "../../kernel/seeded-hash";

/** Up to ten digits: the time and the process, stirred. */
export function randomNumber({ now, pid }: Pick<Process, "now" | "pid">): string {
  const stirred = (Math.imul(now % 0x7fffffff, 2_654_435_761) ^ Math.imul(pid, 40_503)) >>> 0;
  return String(1_000_000_000 + (stirred % 3_000_000_000));
}

/** A five-character suffix as in generated names, derived from the prefix and how often it has been used. */
export function suffixAfter({ kernel }: Pick<Process, "kernel">, prefix: string): string {
  const key = `kubectl ${prefix}`;
  return randomSuffix(nthSuffix(seededHash(kernel.seed, key), kernel.tally.add(key)));
}

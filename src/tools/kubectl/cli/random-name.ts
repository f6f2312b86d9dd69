/** Deterministic pseudorandom names for temporary files and generated objects. */
import { nthSuffix, randomSuffix } from "../../../kubernetes/api/notation/names";
import type { Process } from "../../../machine/kernel/process";
import { seededHash } from "../../../machine/kernel/seeded-hash";

/** Returns a ten-digit hash of the current time and PID. */
export function randomNumber({ now, pid }: Pick<Process, "now" | "pid">): string {
  const hash = (Math.imul(now % 0x7fffffff, 2_654_435_761) ^ Math.imul(pid, 40_503)) >>> 0;
  return String(1_000_000_000 + (hash % 3_000_000_000));
}

/** A five-character suffix as in generated names, derived from the prefix and how often it has been used. */
export function suffixAfter({ kernel }: Pick<Process, "kernel">, prefix: string): string {
  const key = `kubectl ${prefix}`;
  return randomSuffix(nthSuffix(seededHash(kernel.seed, key), kernel.tally.add(key)));
}

import type { Kernel } from "../../../machine/kernel/kernel";
import { seededHash } from "../../../machine/kernel/seeded-hash";

/** Derives a unique 64-digit hex ID from the seed, the purpose and a counter. */
export function newId({ seed, tally }: Pick<Kernel, "seed" | "tally">, what: string): string {
  const key = `containerd ${what}`;
  const nth = `${key} ${tally.add(key)}`;
  const numbers = [...seededHash(seed, nth), ...seededHash(seed, `${nth}…`)];
  return numbers.map((n) => n.toString(16).padStart(8, "0")).join("");
}

import type { Kernel } from "../../kernel/kernel";
import { seededHash } from "../../kernel/seeded-hash";

/** 64 hexadecimal digits that nobody had before; they follow from what they are for, and from how many it had. */
export function newId({ seed, tally }: Pick<Kernel, "seed" | "tally">, what: string): string {
  const key = `containerd ${what}`;
  const nth = `${key} ${tally.add(key)}`;
  const numbers = [...seededHash(seed, nth), ...seededHash(seed, `${nth}…`)];
  return numbers.map((n) => n.toString(16).padStart(8, "0")).join("");
}

/** What devices give to whoever reads them, without an end. */
import type { Kernel } from "../kernel/kernel";
import { Pipe } from "./pipe";

const DEVICES: Readonly<Record<string, (kernel: Kernel, reader: string) => string>> = {
  "/dev/zero": () => "\0".repeat(1024),
  "/dev/random": noise,
  "/dev/urandom": noise,
};

/** Bytes without their highest bit: with it a text would have other ones. */
function noise(kernel: Kernel, reader: string): string {
  const rng = kernel.rng(`noise ${reader}`);
  return String.fromCharCode(...Array.from({ length: 256 }, () => rng.below(128)));
}

export const isEndless = (path: string): boolean => Object.hasOwn(DEVICES, path);

/** undefined: no such device lies at the path. */
export function endless(kernel: Kernel, path: string, reader: string): Pipe | undefined {
  const device = DEVICES[path];
  if (device === undefined) return undefined;
  const pipe: Pipe = new Pipe(kernel, true, () => void pipe.write(device(kernel, reader)));
  return pipe;
}

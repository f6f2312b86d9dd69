/** Devices that produce endless output. */
import type { Kernel } from "../../kernel/kernel";
import { filled, Pipe } from "../shell/pipe";

const DEVICES: Readonly<Record<string, (kernel: Kernel, reader: string) => string>> = {
  "/dev/zero": () => "\0".repeat(1024),
  "/dev/random": noise,
  "/dev/urandom": noise,
};

/** Generates random 7-bit bytes. Higher values would be encoded as multiple bytes. */
function noise(kernel: Kernel, reader: string): string {
  const rng = kernel.rng(`noise ${reader}`);
  return String.fromCharCode(...Array.from({ length: 256 }, () => rng.below(128)));
}

/** Returns a new UUID on every read. */
const UUID = "/proc/sys/kernel/random/uuid";

function uuid(kernel: Kernel, reader: string): string {
  const rng = kernel.rng(`noise ${reader}`);
  return "xxxxxxxx-xxxx-4xxx-axxx-xxxxxxxxxxxx\n".replaceAll("x", () => rng.below(16).toString(16));
}

export const isEndless = (path: string): boolean => Object.hasOwn(DEVICES, path);

/** Opens the device at `path`, or returns undefined if there is none. */
export function endless(kernel: Kernel, path: string, reader: string): Pipe | undefined {
  if (path === UUID) return filled(kernel, uuid(kernel, reader));
  const device = DEVICES[path];
  if (device === undefined) return undefined;
  const pipe: Pipe = new Pipe(kernel, true, () => void pipe.write(device(kernel, reader)));
  return pipe;
}

/** Manifests that tools print or change. */
import type { Task } from "./kernel";
import { isRecord } from "./shared";
import { reportToolError, programs, readNamed, type ShellIo } from "./shell";

/** Downloads and prints a manifest. */
export function* manifest(io: ShellIo, address: string): Task<number> {
  const found = yield* io.download(`https://${address}`);
  if (!("body" in found)) return reportToolError(io, found.problem);
  io.out(found.body);
  return 0;
}

/** Parses the objects in a file. Returns undefined if it cannot be read. */
export function* readObjects(
  io: ShellIo,
  file: string,
): Task<readonly Readonly<Record<string, unknown>>[] | undefined> {
  const text = file === "-" ? yield* io.input.rest() : readNamed(io, file);
  const parts = text?.split(/^---.*$/m).map((part) => programs.get().yaml.read(part));
  for (const found of parts ?? []) {
    if (found.ok) continue;
    io.err(`Error: ${found.error}\n`);
    return undefined;
  }
  return parts?.flatMap((found) => (found.ok && isRecord(found.value) ? [found.value] : []));
}

/** A shell command that waits for all Deployments in a namespace. */
export const readyIn = (namespace: string): string =>
  `kubectl wait --for=condition=Available deployment --all -n ${namespace} --timeout=90s`;

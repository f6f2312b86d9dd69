/** Remote bases in GitHub repositories. */
import type { Task } from "../../../machine/kernel/task";
import type { ProgramIo } from "../../../machine/userland/io";
import { fail } from "../cli/failure";

const ADDRESS =
  /^(?:git::)?(?:https?:\/\/|git@)?github\.com[/:]([^/]+\/[^/?]+?)(?:\.git)?(?:\/+([^?]*?))?\/*(?:\?.*)?$/;

/** The virtual directory for clones, which exist only in memory. */
const CLONES = "/tmp/kustomize-clones";

export const isRemote = (name: string): boolean => ADDRESS.test(name);

/** Downloads a repository into `files`. @returns the directory that the URL refers to */
export function* clone(io: ProgramIo, address: string, files: Map<string, string>): Task<string> {
  const [, repository, folder = ""] = ADDRESS.exec(address) ?? [];
  const raw = `https://raw.githubusercontent.com/${repository}/`;
  const listed = yield* io.download(`${raw}HEAD/`);
  const all = "body" in listed ? listed.body.split("\n").filter((line) => line.startsWith(raw)) : [];
  if (!all.some((line) => line.startsWith(raw + folder)))
    throw fail(`failed to run 'git fetch': ${address} not found${listed.hint ? `\n${listed.hint}` : ""}`);
  // Fetch the whole repository, because overlays refer to sibling directories.
  for (const file of all.map((line) => line.slice(raw.length))) {
    const path = `${CLONES}/${repository}/${file}`;
    const found = files.has(path) ? undefined : yield* io.download(`${raw}HEAD/${file}`);
    if (found !== undefined && "body" in found) files.set(path, found.body);
  }
  return `${CLONES}/${repository}/${folder}`.replace(/\/$/, "");
}

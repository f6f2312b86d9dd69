/** Resolves user-supplied paths. */
import type { ProgramIo } from "../../../machine/userland/io";

/** Returns a normalized absolute path, expanding `~` to the home directory. */
export function resolvePath(io: Pick<ProgramIo, "cwd" | "env">, path: string): string {
  const home = homeOf(io);
  const full =
    path === "~" || path.startsWith("~/")
      ? home + path.slice(1)
      : path.startsWith("/")
        ? path
        : `${io.cwd}/${path}`;
  const parts: string[] = [];
  for (const part of full.split("/")) {
    if (part === "..") parts.pop();
    else if (part !== "" && part !== ".") parts.push(part);
  }
  return `/${parts.join("/")}`;
}

export function homeOf(io: Pick<ProgramIo, "env">): string {
  return io.env.get("HOME") ?? "/root";
}

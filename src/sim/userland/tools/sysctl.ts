import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { FileError } from "../filesystem/files";
import type { ShellIo } from "../shell/shell-io";
import { reportToolError, unsupported } from "./inputs";
import { options, type Options } from "./options";

const SETTINGS = "/proc/sys";

/** The names of all settings in a folder. */
function* namesIn(io: ShellIo, folder: string): Generator<string> {
  for (const entry of io.files.list(folder) ?? []) {
    // Machines list folders with a slash.
    const name = entry.replace(/\/$/, "");
    const path = `${folder}/${name}`;
    if (io.files.isFolder(path)) yield* namesIn(io, path);
    else yield path.slice(SETTINGS.length + 1).replaceAll("/", ".");
  }
}

/** Lines of `-p FILE`, or of all files that are read at boot (`--system`). */
function configured(io: ShellIo, given: Options): readonly string[] {
  const own = "/etc/sysctl.conf";
  const folder = "/etc/sysctl.d";
  const names = (io.files.list(folder) ?? []).filter((name) => name.endsWith(".conf"));
  const files = given.has("S")
    ? [...names.map((name) => `${folder}/${name}`), own].filter((path) => io.files.isFile(path))
    : [resolvePath(io.cwd, given.value("p") || given.rest[0] || own)];
  if (given.has("S")) for (const path of files) io.out(`* Applying ${path} ...\n`);
  return files.flatMap((path) => (io.files.read(path) ?? "").split("\n"));
}

/** `sysctl NAME`, `sysctl -w NAME=VALUE`, `sysctl -a`: how the kernel works. */
export function* sysctl(io: ShellIo): Task<number> {
  const given = options(io.args, {
    flags: "wnaeqNS",
    optional: "p",
    strict: true,
    long: { system: "S", load: "p", write: "w", all: "a" },
  });
  if (given.problem !== undefined) return unsupported(io, given.problem);
  const lines = given.has("S") || given.has("p") ? configured(io, given) : given.rest;
  const asked = given.has("a")
    ? [...namesIn(io, SETTINGS)]
    : lines.filter((line) => /^\s*[^\s#;]/.test(line));
  let code = 0;
  for (const item of asked) {
    const [, name = "", value] = /^\s*([^=\s]+)\s*(?:=\s*(.*?))?\s*$/s.exec(item) ?? [];
    const path = `${SETTINGS}/${name.replaceAll(".", "/")}`;
    const before = io.files.read(path);
    if (before === undefined) {
      if (given.has("e")) continue;
      code = unsupported(io, `error: '${name}' is an unknown key`);
      continue;
    }
    try {
      if (value !== undefined) io.files.write(path, `${value}\n`);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      code = reportToolError(io, `error setting key '${name}': ${error.message}`);
      continue;
    }
    const shown = value ?? before.trimEnd();
    if (!given.has("q")) io.out(given.has("n") ? `${shown}\n` : `${name} = ${shown}\n`);
  }
  return code;
}

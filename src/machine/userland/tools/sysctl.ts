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
    // Directory entries on machines have a trailing slash.
    const name = entry.replace(/\/$/, "");
    const path = `${folder}/${name}`;
    if (io.files.isFolder(path)) yield* namesIn(io, path);
    else yield path.slice(SETTINGS.length + 1).replaceAll("/", ".");
  }
}

/** Lines of `-p FILE`, or of all files that are read at boot (`--system`). */
function configured(io: ShellIo, opts: Options): readonly string[] {
  const own = "/etc/sysctl.conf";
  const folder = "/etc/sysctl.d";
  const names = (io.files.list(folder) ?? []).filter((name) => name.endsWith(".conf"));
  const files = opts.has("S")
    ? [...names.map((name) => `${folder}/${name}`), own].filter((path) => io.files.isFile(path))
    : [resolvePath(io.cwd, opts.value("p") || opts.rest[0] || own)];
  if (opts.has("S")) for (const path of files) io.out(`* Applying ${path} ...\n`);
  return files.flatMap((path) => (io.files.read(path) ?? "").split("\n"));
}

/** `sysctl NAME`, `sysctl -w NAME=VALUE`, `sysctl -a`: reads and sets kernel parameters. */
export function* sysctl(io: ShellIo): Task<number> {
  const opts = options(io.args, {
    flags: "wnaeqNS",
    optional: "p",
    strict: true,
    long: { system: "S", load: "p", write: "w", all: "a" },
  });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const lines = opts.has("S") || opts.has("p") ? configured(io, opts) : opts.rest;
  const requested = opts.has("a")
    ? [...namesIn(io, SETTINGS)]
    : lines.filter((line) => /^\s*[^\s#;]/.test(line));
  let code = 0;
  for (const item of requested) {
    const [, name = "", value] = /^\s*([^=\s]+)\s*(?:=\s*(.*?))?\s*$/s.exec(item) ?? [];
    const path = `${SETTINGS}/${name.replaceAll(".", "/")}`;
    const before = io.files.read(path);
    if (before === undefined) {
      if (opts.has("e")) continue;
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
    if (!opts.has("q")) io.out(opts.has("n") ? `${shown}\n` : `${name} = ${shown}\n`);
  }
  return code;
}

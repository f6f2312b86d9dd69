/** `inotifywait -e modify /etc/config`: waits for a file change, as used by reloader sidecars. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { SECOND } from "../../kernel/time";
import type { Folders } from "../filesystem/files";
import type { ShellIo } from "../shell/shell-io";
import { unsupported } from "./inputs";
import { options } from "./options";

const LONG = { monitor: "m", quiet: "q", recursive: "r", event: "e", timeout: "t" };

/** Returns the contents of a file or of a directory's files, keyed by `WATCHED_PATH\nFILE_NAME`. */
function contentsOf(
  files: Folders,
  cwd: string,
  name: string,
): readonly (readonly [string, string | undefined])[] {
  const path = resolvePath(cwd, name);
  if (!files.isFolder(path)) return files.isFile(path) ? [[`${name}\n`, files.read(path)]] : [];
  const folder = name.replace(/\/?$/, "/");
  return (files.list(path) ?? []).map((file) => [`${folder}\n${file}`, files.read(resolvePath(path, file))]);
}

/** Polls every second and reports every change, ignoring the event filter. */
export function* inotifywait(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "mqr", values: "et", long: LONG });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const { files, cwd } = io;
  const lost = opts.rest.find((name) => files.stat(resolvePath(cwd, name)) === undefined);
  if (opts.rest.length === 0) return io.printError("No files specified to watch!");
  if (lost !== undefined) return io.printError(`Couldn't watch ${lost}: No such file or directory`);
  if (!opts.has("q")) io.err("Setting up watches.\nWatches established.\n");
  const look = (): ReadonlyMap<string, string | undefined> =>
    new Map(opts.rest.flatMap((name) => contentsOf(files, cwd, name)));
  let before = look();
  for (let left = Number(opts.value("t")) || Infinity; left > 0; left--) {
    yield SECOND;
    const now = look();
    for (const key of new Set([...before.keys(), ...now.keys()])) {
      if (before.has(key) === now.has(key) && before.get(key) === now.get(key)) continue;
      const event = now.has(key) ? (before.has(key) ? "MODIFY" : "CREATE") : "DELETE";
      io.out(`${key.replace("\n", ` ${event} `)}\n`);
      if (!opts.has("m")) return 0;
    }
    before = now;
  }
  return 2;
}

/** `tree`: lists folders recursively. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { ShellIo } from "../shell/shell-io";
import { unsupported } from "./inputs";
import { options } from "./options";

const DEEPEST = 50;

export function* tree(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "adF", values: "L" });
  if (opts.problem !== undefined) return unsupported(io, opts.problem);
  const levels = Math.min(Number(opts.value("L") ?? DEEPEST) || DEEPEST, DEEPEST);
  const count = { folders: 0, files: 0 };
  function* draw(path: string, before: string, level: number): Task {
    const names = (io.files.list(path) ?? []).filter(
      (name) => (opts.has("a") || !name.startsWith(".")) && (!opts.has("d") || name.endsWith("/")),
    );
    yield* io.work(64 * (names.length + 1));
    for (const [i, name] of names.entries()) {
      const isLast = i === names.length - 1;
      io.out(`${before}${isLast ? "└── " : "├── "}${name.replace(/\/$/, "")}\n`);
      if (!name.endsWith("/")) count.files++;
      else {
        count.folders++;
        if (level < levels)
          yield* draw(resolvePath(path, name), before + (isLast ? "    " : "│   "), level + 1);
      }
    }
  }
  let code = 0;
  for (const name of opts.rest.length > 0 ? opts.rest : ["."]) {
    const path = resolvePath(io.cwd, name);
    const isThere = io.files.isFolder(path);
    io.out(`${name}${isThere ? "" : "  [error opening dir]"}\n`);
    if (isThere) yield* draw(path, "", 1);
    else code = 2;
  }
  const { folders, files } = count;
  const file = opts.has("d") ? "" : `, ${files} file${files === 1 ? "" : "s"}`;
  io.out(`\n${folders} director${folders === 1 ? "y" : "ies"}${file}\n`);
  return code;
}

/** Who edits a file for a program: the page's editor, or what `KUBE_EDITOR="sed -i s/a/b/"` names. */
import { baseName } from "../../shared/path";
import type { Task } from "../kernel/task";
import type { Interpreter } from "./interpreter";
import { quotedForShell } from "./printing";

/** The command that kubectl is to edit with; undefined: none, or one at which somebody types. */
export function editorIn(env: ReadonlyMap<string, string>): string | undefined {
  const command = env.get("KUBE_EDITOR") || env.get("EDITOR") || "";
  const [program = ""] = command.trim().split(" ");
  return /^(?:sed|awk|cat|true|sh|bash|yq)$|\.sh$/.test(baseName(program)) || program.startsWith("./")
    ? command
    : undefined;
}

/** @param command gets the name of a file that has the text already */
export function* edited(
  shell: Interpreter,
  command: string | undefined,
  name: string,
  text: string,
): Task<string | undefined> {
  if (command === undefined) return yield* shell.place.screen.edit(name, text);
  const code = yield* shell.line(`${command} ${quotedForShell(name)}`);
  return code === 0 ? shell.place.system.files.read(name) : undefined;
}

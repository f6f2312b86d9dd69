/** Edits a file for a program, in the page's editor or with a non-interactive command such as `sed -i s/a/b/`. */
import { baseName } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import type { Interpreter } from "../shell/interpreter";
import { quotedForShell } from "../shell/printing";

/** Non-interactive editor commands. All others open the page's editor. */
const UNATTENDED = /^(?:sed|awk|cat|true|sh|bash|yq)$|\.sh$/;

/** @param editor a command that is passed the name of a file containing the text */
export function* edited(
  shell: Interpreter,
  editor: string | undefined,
  name: string,
  text: string,
): Task<string | undefined> {
  const [program = ""] = editor?.trim().split(" ") ?? [];
  if (!UNATTENDED.test(baseName(program)) && !program.startsWith("./"))
    return yield* shell.place.screen.edit(name, text);
  const code = yield* shell.line(`${editor} ${quotedForShell(name)}`);
  return code === 0 ? shell.place.system.files.read(name) : undefined;
}

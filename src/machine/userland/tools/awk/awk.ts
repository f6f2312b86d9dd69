import type { Task } from "../../../kernel/task";
import { unescaped } from "../../../shell/escapes";
import type { ShellIo } from "../../shell/shell-io";
import { reportToolError, readNamed, unsupported } from "../inputs";
import { options } from "../options";
import { AwkError } from "./memory";
import { AwkSyntaxError, Parser } from "./parse";
import { Awk } from "./run";

/** `awk 'PATTERN { … }' FILES`. Lines keep their object references. */
export function* awk(io: ShellIo): Task<number> {
  const opts = options(io.args, { flags: "", values: "Fvf", strict: true });
  if (opts.problem !== undefined) return unsupported(io, opts.problem, 2);
  const files: string[] = [];
  for (const name of opts.all("f")) {
    const text = readNamed(io, name);
    if (text === undefined) return 2;
    files.push(text);
  }
  const [first, ...others] = opts.rest;
  const text = files.length > 0 ? files.join("\n") : first;
  if (text === undefined)
    return reportToolError(io, "usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]", 2);
  const variables = opts.all("v").map((pair): [string, string] => {
    const at = pair.indexOf("=");
    return [pair.slice(0, at), unescaped(pair.slice(at + 1))];
  });
  const separator = opts.value("F");
  if (separator !== undefined) variables.push(["FS", separator === "t" ? "\t" : unescaped(separator)]);
  try {
    const program = new Parser(text).program();
    return yield* new Awk(io, program, files.length > 0 ? opts.rest : others, variables).run();
  } catch (e) {
    if (e instanceof AwkSyntaxError || e instanceof AwkError) return reportToolError(io, e.message, 2);
    throw e;
  }
}

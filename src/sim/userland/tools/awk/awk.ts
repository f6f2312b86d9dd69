import type { Task } from "../../../kernel/task";
import { unescaped } from "../../../shell/escapes";
import type { ShellIo } from "../../shell/shell-io";
import { reportToolError, readNamed, unsupported } from "../inputs";
import { options } from "../options";
import { AwkError } from "./memory";
import { AwkSyntaxError, Parser } from "./parse";
import { Awk } from "./run";

/** `awk 'PATTERN { … }' FILES`: lines keep what they are about. */
export function* awk(io: ShellIo): Task<number> {
  const given = options(io.args, { flags: "", values: "Fvf", strict: true });
  if (given.problem !== undefined) return unsupported(io, given.problem, 2);
  const files: string[] = [];
  for (const name of given.all("f")) {
    const text = readNamed(io, name);
    if (text === undefined) return 2;
    files.push(text);
  }
  const [first, ...others] = given.rest;
  const text = files.length > 0 ? files.join("\n") : first;
  if (text === undefined)
    return reportToolError(io, "usage: awk [-F fs][-v var=value][prog | -f progfile][file ...]", 2);
  const variables = given.all("v").map((pair): [string, string] => {
    const at = pair.indexOf("=");
    return [pair.slice(0, at), unescaped(pair.slice(at + 1))];
  });
  const separator = given.value("F");
  if (separator !== undefined) variables.push(["FS", separator === "t" ? "\t" : unescaped(separator)]);
  try {
    const program = new Parser(text).program();
    return yield* new Awk(io, program, files.length > 0 ? given.rest : others, variables).run();
  } catch (e) {
    if (e instanceof AwkSyntaxError || e instanceof AwkError) return reportToolError(io, e.message, 2);
    throw e;
  }
}

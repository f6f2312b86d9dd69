/** yq: jq for YAML. Functions specific to yq are not supported. */
import { readYaml, splitDocuments } from "../kit/api";
import type { Task } from "../kit/kernel";
import { jq, toYaml } from "../kit/kubectl";
import { jsonOrText, resolvePath, tryGoFlags } from "../kit/shared";
import { filled, reportToolError, readNamed, type ShellIo, type Tool } from "../kit/shell";

const FLAGS = `inplace,i null-input,n unwrapScalar,r prettyPrint,P no-colors,M colors,C output,output-format,o=
  input-format,p=`;

export function* yq(io: ShellIo): Task<number> {
  const given = tryGoFlags(io.args, FLAGS);
  const words = given.rest[0] === "e" || given.rest[0] === "eval" ? given.rest.slice(1) : given.rest;
  // Given only a file, print it unchanged.
  const isFile =
    words.length === 1 && (words[0] === "-" || io.files.isFile(resolvePath(io.state.cwd, words[0] ?? "")));
  const [expression = ".", ...names] = isFile ? [".", ...words] : words;
  if (given.problem !== undefined) return reportToolError(io, given.problem);
  const shown: string[] = [];
  const isJson = given.value("output")?.startsWith("j") === true;
  const join = (documents: readonly string[]): string => documents.join(isJson ? "" : "---\n");
  for (const name of names.length === 0 ? ["-"] : names) {
    const text = given.has("null-input")
      ? "null"
      : name === "-"
        ? yield* io.input.rest()
        : readNamed(io, name);
    if (text === undefined) return 1;
    const made: string[] = [];
    for (const [i, one] of splitDocuments(text).entries()) {
      // Skip the empty text before the first document separator.
      if (i === 0 && one.trim() === "") continue;
      const read = readYaml(one);
      if (!read.ok) return reportToolError(io, `bad file '${name}': ${read.error}`);
      const rows = yield* runJq(io, expression, read.value ?? null);
      if (rows === undefined) return 1;
      if (rows.length > 0) made.push(rows.map((row) => printed(row, isJson)).join(""));
    }
    if (given.has("inplace") && name !== "-") io.files.write(resolvePath(io.state.cwd, name), join(made));
    else shown.push(...made);
  }
  io.out(join(shown));
  return 0;
}

/** Returns jq's output, or undefined after printing an error. */
function* runJq(io: ShellIo, expression: string, value: unknown): Task<readonly string[] | undefined> {
  let found = "";
  let problem = "";
  const input = filled(io.process.kernel, JSON.stringify(value));
  const out = (text: string): void => void (found += text);
  const err = (text: string): void => void (problem += text);
  const code = yield* jq({ ...io, args: ["-c", expression], input, out, err });
  // yq treats a missing list as empty.
  if (code === 0 || problem.includes("Cannot iterate over null")) return found.split("\n").slice(0, -1);
  io.err(problem);
  return undefined;
}

function printed(row: string, isJson: boolean): string {
  const value = jsonOrText(row);
  if (isJson) return `${JSON.stringify(value, null, 2)}\n`;
  return typeof value === "object" && value !== null ? toYaml(value) : `${String(value)}\n`;
}

export const TOOLS: Readonly<Record<string, Tool>> = { yq: { run: yq } };

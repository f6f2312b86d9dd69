/** Decides whether the command of a condition has failed, and which of its output the condition reads. */
import type { Condition } from "../format/condition";

/** Exit codes and output of a command line. */
export interface LineResult {
  readonly code: number;
  /** The codes of the last pipeline's earlier commands. */
  readonly pipeCodes?: readonly number[] | undefined;
  /** Both streams, as a terminal shows them. */
  readonly printed: string;
  readonly stdout: string;
}

/** Returns undefined while the command is pending. */
export type CommandOutputLookup = (line: string) => LineResult | undefined;

/** The code of a command whose reader, such as `head`, has ended first. */
const BROKEN_PIPE = 141;
const CAN_I = /^kubectl [^|;&]*\bauth can-i /;
const GREP = /^\s*[ef]?grep\b/;

/** Splits a line at its pipes, and drops what is quoted or substituted. */
const commandsOf = (line: string): readonly string[] =>
  line.replaceAll(/'[^']*'|"(?:\\.|[^"\\])*"|\$\([^()]*\)/g, "").split(/(?<!\|)\|(?!\|)/);

/** Any command of a pipeline can fail it. With the code 1, `auth can-i` says no, and `grep` has found no line. */
export function hasFailed(line: string, { code, pipeCodes = [], stdout }: LineResult): boolean {
  const isAnswer = (index: number): boolean => {
    if (index === 0) return CAN_I.test(line) && /^no\b/.test(stdout);
    // A list or a loop may add pipes before or after those that the codes belong to.
    const commands = commandsOf(line);
    return [index, index - pipeCodes.length - 1].some((at) => GREP.test(commands.at(at) ?? ""));
  };
  return [...pipeCodes, code].some(
    (one, index) =>
      one !== 0 && !(one === 1 && isAnswer(index)) && !(one === BROKEN_PIPE && index < pipeCodes.length),
  );
}

/** The standard output of a command that has succeeded. */
export function successfulOutput(line: string, outputOf: CommandOutputLookup): string | undefined {
  const result = outputOf(line);
  return result && !hasFailed(line, result) ? result.stdout.trim() : undefined;
}

/** Words of errors and warnings. docs/writing-lessons.md lists them. */
const ERROR_WORDS = new RegExp(
  "forbidden|unauthorized|denied|refused|not ?found|no resources found|no such|already ?exists|is invalid|" +
    "violate|exceeded|timed out|not permitted|read-only file system|authentication failed|" +
    "error from server|error:|warning",
  "i",
);
/** The regular output of these commands quotes errors. */
const QUOTES_ERRORS = /^kubectl [^|;&]*?(?<=\s)(?:logs|events?|describe)(?:\s|$)/;

/** With `is ""`, this is the shell's way to ask whether an object is absent. A filter asks about its content. */
const SILENCED = /^(?!.*(?:\||jsonpath|template|custom-columns)).*2> ?\/dev\/null/;

/** `2>&1` shows an error. That repeats the names in its command, and a count of 0 says nothing about it. */
const seeksInError = (text: string, line: string): boolean =>
  line.includes("2>&1") && text !== "0" && !line.slice(0, line.indexOf("2>&1")).includes(text);

/** An error repeats the names in its command, so a part of the line names no error. */
const namesError = (text: string, line: string): boolean =>
  ERROR_WORDS.test(text) && !line.includes(text) && !QUOTES_ERRORS.test(line);

/**
 * The output that a condition compares. Undefined if the command has not ended as the condition requires.
 * @param fill replaces placeholders
 */
export function comparedOutput(
  { comparison, right }: Condition,
  line: string,
  fill: (text: string) => string,
  result: LineResult,
): string | undefined {
  const isFailure = hasFailed(line, result);
  if (comparison === "fails with") return isFailure ? result.printed.trim() : undefined;
  const written = right.kind === "plain" ? String(right.value) : "";
  const text = fill(written);
  // A placeholder may hold a student's text, which asks for no error, whatever its words.
  const readsErrors = namesError(written.replaceAll(/\{\w+\}/g, "{}"), line) && !line.includes(text);
  const asksForIt = text === "" ? SILENCED.test(line) : readsErrors || seeksInError(text, line);
  const acceptsFailure = asksForIt && right.kind === "plain" && ["prints", "has", "is"].includes(comparison);
  if (isFailure && !acceptsFailure) return undefined;
  return (readsErrors ? result.printed : result.stdout).trim();
}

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
const GREP = /\|\s*[ef]?grep\b/;

/** Any command of a pipeline can fail it. With the code 1, `auth can-i` says no, and `grep` has found no line. */
export function hasFailed(line: string, { code, pipeCodes = [], stdout }: LineResult): boolean {
  const isAnswer = (index: number): boolean =>
    index === 0 ? CAN_I.test(line) && /^no\b/.test(stdout) : GREP.test(line);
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
const ERROR_WORDS =
  /forbidden|unauthorized|denied|refused|not ?found|no resources found|no such|already ?exists|is invalid|violate|exceeded|timed out|not permitted|read-only file system|authentication failed|error from server|error:|warning/i;
/** The regular output of these commands quotes errors. */
const QUOTES_ERRORS = /^kubectl [^|;&]*?(?<=\s)(?:logs|events?|describe)(?:\s|$)/;

/** With `is ""`, this is the shell's way to ask whether an object is absent. */
const SILENCED = /^[^|]*2> ?\/dev\/null/;

/** An error repeats the names in its command, so a part of the line names no error. */
const namesError = (text: string, line: string): boolean =>
  ERROR_WORDS.test(text) && !line.includes(text) && !QUOTES_ERRORS.test(line);

/** The output that a condition compares. Undefined if the command has not ended as the condition requires. */
export function comparedOutput(
  { comparison, right }: Condition,
  line: string,
  result: LineResult,
): string | undefined {
  const isFailure = hasFailed(line, result);
  if (comparison === "fails with") return isFailure ? result.printed.trim() : undefined;
  const text = right.kind === "plain" ? String(right.value) : "";
  const readsErrors = namesError(text, line);
  const asksForIt = text === "" ? SILENCED.test(line) : readsErrors || line.includes("2>&1");
  const acceptsFailure = asksForIt && right.kind === "plain" && ["prints", "has", "is"].includes(comparison);
  if (isFailure && !acceptsFailure) return undefined;
  return (readsErrors ? result.printed : result.stdout).trim();
}

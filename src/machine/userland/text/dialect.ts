/**
 * Error message dialects. Shells and tools produce bash and GNU wording; only this file converts it to dash and
 * BusyBox wording.
 */
import { own } from "../../../shared/data/own";

/** Categories of shell errors. Each is formatted with a subject and a reason. */
export type ShellErrorKind = "command" | "program" | "read" | "write" | "source" | "cd" | "unset" | "other";

type ErrorFormatter = (what: string, why: string) => string;

const BASH: Readonly<Record<ShellErrorKind, ErrorFormatter>> = {
  command: (what) => `${what}: command not found`,
  program: (what, why) => `${what}: ${why}`,
  read: (what, why) => `${what}: ${why}`,
  write: (what, why) => `${what}: ${why}`,
  source: (what, why) => `${what}: ${why}`,
  cd: (what, why) => `cd: ${what}: ${why}`,
  unset: (what) => `${what}: unbound variable`,
  other: (what) => what,
};

const absent = /^No such file or directory$/;
/** Matches bash's arithmetic error (`shell/arithmetic`): expression, reason and token. */
const ARITHMETIC_ERROR = /^(.*): (.*) \(error token is ".*"\)$/s;

const DASH: typeof BASH = {
  command: (what) => `${what}: not found`,
  program: (what, why) => `${what}: ${why.replace(absent, "not found")}`,
  read: (what, why) => `cannot open ${what}: ${why.replace(absent, "No such file")}`,
  write: (what, why) => `cannot create ${what}: ${why.replace(absent, "Directory nonexistent")}`,
  source: (what, why) => `.: cannot open ${what}: ${why.replace(absent, "No such file")}`,
  cd: (what) => `cd: can't cd to ${what}`,
  unset: (what) => `${what}: parameter not set`,
  other: (what) =>
    what
      .replace(ARITHMETIC_ERROR, (_, expression: string, why: string) => {
        const plain = /division/.test(why)
          ? "division by zero"
          : `expecting ${/operand/.test(why) ? "primary" : "EOF"}`;
        return `arithmetic expression: ${plain}: "${expression}"`;
      })
      .replace("missing `]'", "missing ]")
      .replace(/(\S+): integer expression expected$/, "Illegal number: $1")
      .replace(/^kill: \((\d+)\) - /, "kill: "),
};

const ASH: typeof BASH = {
  ...DASH,
  read: (what, why) => `can't open ${what}: ${why.replace(absent, "no such file")}`,
  write: (what, why) => `can't create ${what}: ${why.replace(absent, "nonexistent directory")}`,
  source: (what, why) => `.: can't open '${what}': ${why}`,
  cd: (what, why) => `cd: can't cd to ${what}: ${why}`,
  other: (what) =>
    what
      .replace(ARITHMETIC_ERROR, (_, _expression, why: string) =>
        /division/.test(why) ? "divide by zero" : /less than 0/.test(why) ? why : "arithmetic syntax error",
      )
      .replace(/^(?:\[|test): /, "")
      .replace("missing `]'", "missing ]")
      .replace("integer expression expected", "bad number")
      .replace(/^kill: \((\d+)\) - /, "can't kill pid $1: "),
};

/** File error templates by tool. `%s` is the file and `%t` the last argument. Other tools print only the name. */
const REFUSED: Readonly<Record<string, string>> = {
  chmod: "changing permissions of '%s'",
  chown: "changing ownership of '%s'",
  cp: "cannot create regular file '%s'",
  head: "cannot open '%s' for reading",
  ln: "failed to create symbolic link '%s'",
  ls: "cannot open directory '%s'",
  mkdir: "cannot create directory '%s'",
  mv: "cannot move '%s' to '%t'",
  rm: "cannot remove '%s'",
  rmdir: "failed to remove '%s'",
  tail: "cannot open '%s' for reading",
  touch: "cannot touch '%s'",
};

/** A tool's error message for a file that it may not read or modify. */
export function fileAccessError(tool: string, args: readonly string[], path: string, why: string): string {
  const [source = path, target = path] = args.filter((arg) => !arg.startsWith("-")).slice(-2);
  const isSource = tool === "cp" && source === path;
  const form = isSource ? "cannot open '%s' for reading" : (own(REFUSED, tool) ?? "%s");
  const named = tool === "mv" ? source : path;
  return `${tool}: ${form.replaceAll(/%[st]/g, (place) => (place === "%s" ? named : target))}: ${why}`;
}

/** Rewrites from GNU messages to BusyBox messages. */
const BUSYBOX: readonly (readonly [RegExp, string])[] = [
  [/^(ls|touch): cannot (?:access|touch) '(.*)': /, "$1: $2: "],
  [/^cat: (.*): Is a directory$/, "cat: read error: Is a directory"],
  [/^cat: (.*): (No such file .*|Permission denied)$/s, "cat: can't open '$1': $2"],
  [/^(tail|cp|ls): cannot open (?:directory )?'(.*)'(?: for reading)?/s, "$1: can't open '$2'"],
  [/^(chmod|chown|ln): (?:changing \w+ of|failed to create symbolic link) '(.*)': /s, "$1: $2: "],
  [/^cp: cannot create regular file /, "cp: can't create "],
  [/^mv: cannot move ('.*') to '.*': /s, "mv: can't rename $1: "],
  [/^rmdir: failed to remove /, "rmdir: "],
  [/^head: cannot open '(.*)' for reading/s, "head: $1"],
  [/^(sort|sed): can(?:not|'t) read:? /, "$1: "],
  [/^(mv|cp|rm|mkdir|rmdir|chmod|chown|ln|stat): cannot /, "$1: can't "],
  [/^(\w+): (?:invalid|unrecognized) option(?: --)? '(.*)'$/, "$1: unrecognized option: $2"],
  [/^env: '(.*)': /, "env: can't execute '$1': "],
  [/^sleep: invalid time interval /, "sleep: invalid number "],
];

/** The message style of a system's shell and tools. */
export interface Dialect {
  /** Formats a shell error without its prefix. A system's `sh` and `bash` may use different wording. */
  formatError(isBash: boolean, kind: ShellErrorKind, what: string, why: string): string;
  /** Returns the error prefix. `line` is undefined in an interactive shell. */
  prefix(isBash: boolean, line: number | undefined): string;
  /** @param text an error message that starts with the tool's name */
  tool(text: string): string;
  /** Whether the tools are BusyBox applets, whose output formats differ from GNU's. */
  readonly busybox: boolean;
  /** True if `nslookup` uses the system resolver. */
  readonly looksUpAsAll?: boolean;
}

export const GNU: Dialect = {
  busybox: false,
  formatError: (isBash, kind, what, why) => (isBash ? BASH : DASH)[kind](what, why),
  prefix: (isBash, line) => (line === undefined ? "" : isBash ? `line ${line}: ` : `${line}: `),
  tool: (text) => text,
};

export const BUSYBOX_DIALECT: Dialect = {
  busybox: true,
  formatError: (_isBash, kind, what, why) => ASH[kind](what, why),
  prefix: () => "",
  tool(text) {
    for (const [gnu, instead] of BUSYBOX) if (gnu.test(text)) return text.replace(gnu, instead);
    return text;
  },
};

/** BusyBox before 1.29, which tutorials use because its `nslookup` applies the search domains. */
export const OLD_BUSYBOX_DIALECT: Dialect = { ...BUSYBOX_DIALECT, looksUpAsAll: true };

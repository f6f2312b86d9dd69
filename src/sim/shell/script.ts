/** The syntax tree of bash and POSIX shell scripts: lists of pipelines of commands. */

/** A piece of a word. */
export type Part =
  | {
      readonly kind: "text";
      readonly text: string;
      /** Within quotes or behind a backslash: neither split nor matched against files. */
      readonly quoted: boolean;
    }
  | Variable
  /** What a script writes takes its place, or the name of a file with that: `<(…)`. */
  | { readonly kind: "command"; readonly body: Script; readonly quoted: boolean; readonly file?: string }
  | { readonly kind: "arithmetic"; readonly expression: Word; readonly quoted: boolean };

/** The value of a variable takes its place. */
export interface Variable {
  readonly kind: "variable";
  readonly name: string;
  /** Which one of an array: `@` and `*` for all, a name, or what has a number for its value. */
  readonly index?: Word;
  /** `${!NAME}`: the variable that its value names; `${!NAME[@]}`: the indexes. */
  readonly indirect?: true;
  /** What is made of the value: `${NAME:-…}`. */
  readonly change?: Change;
  readonly quoted: boolean;
}

export type Change =
  | { readonly kind: "length" }
  /** `-`, `=`, `?` and `+`: for a variable that is not set, with a colon also for an empty one. */
  | { readonly kind: "instead"; readonly sign: string; readonly empty: boolean; readonly word: Word }
  /** `#`, `%`: what the pattern matches at the start or at the end goes; doubled: as much of it as can be. */
  | { readonly kind: "cut"; readonly atEnd: boolean; readonly most: boolean; readonly pattern: Word }
  | {
      readonly kind: "replace";
      /** `/` the first place, `//` all, `/#` only at the start, `/%` only at the end. */
      readonly where: "" | "/" | "#" | "%";
      readonly pattern: Word;
      readonly by: Word;
    }
  /** `${NAME:FROM:LENGTH}`, both arithmetic. */
  | { readonly kind: "slice"; readonly from: Word; readonly length: Word | undefined }
  /** `^` and `,`; doubled: every letter. */
  | { readonly kind: "case"; readonly upper: boolean; readonly every: boolean };

export type Word = readonly Part[];

export type Redirect =
  /** `fd`: 1 output, 2 errors, 3 both. */
  | { readonly kind: "write" | "append"; readonly fd: 1 | 2 | 3; readonly target: Word }
  | { readonly kind: "read"; readonly target: Word }
  /** A here-document or here-string. */
  | { readonly kind: "text"; readonly text: Word }
  /** `2>&1` and `>&2`. */
  | { readonly kind: "join"; readonly from: 1 | 2; readonly to: 1 | 2 }
  /** `3> file`, `3<> /dev/tcp/db/5432`: a descriptor of one's own. */
  | { readonly kind: "open"; readonly fd: number; readonly sign: string; readonly target: Word }
  /** `>&3`, `3>&1`, `<&3`; without `to` it is closed. */
  | { readonly kind: "copy"; readonly fd: number; readonly to: number | undefined };

export interface Assignment {
  readonly name: string;
  /** Of an array, one value: a name, or arithmetic. */
  readonly index?: Word;
  /** `+=` */
  readonly append: boolean;
  readonly value: Word;
  /** The values of an array: `NAME=(…)`. */
  readonly list?: readonly Word[];
  /** It stands behind `declare` or its like, and is done once that has made the name. */
  readonly isDeclared?: true;
}

export interface SimpleCommand {
  readonly kind: "simple";
  /** The line of the script that it stands in, from 1. */
  readonly line: number;
  readonly assignments: readonly Assignment[];
  readonly words: readonly Word[];
  readonly redirects: readonly Redirect[];
}

interface Redirected {
  readonly redirects: readonly Redirect[];
}

export interface ForLoop extends Redirected {
  readonly kind: "for";
  readonly name: string;
  /** undefined: for each argument. */
  readonly words: readonly Word[] | undefined;
  readonly body: Script;
}

/** `for ((FIRST; HOLDS; STEP))`: arithmetic all three, and any may be empty. */
export interface CountingLoop extends Redirected {
  readonly kind: "count";
  readonly first: Word;
  readonly holds: Word;
  readonly step: Word;
  readonly body: Script;
}

/** `while`, or `until`. */
export interface Loop extends Redirected {
  readonly kind: "loop";
  readonly until: boolean;
  readonly condition: Script;
  readonly body: Script;
}

/** `if` or `elif`, up to what follows its body. */
export interface Branch {
  readonly condition: Script;
  readonly body: Script;
}

export interface Conditional extends Redirected {
  readonly kind: "if";
  readonly branches: readonly Branch[];
  /** After `else`. */
  readonly otherwise: Script | undefined;
}

export interface Choice extends Redirected {
  readonly kind: "case";
  readonly word: Word;
  readonly branches: readonly { readonly patterns: readonly Word[]; readonly body: Script }[];
}

export interface Group extends Redirected {
  readonly kind: "group";
  /** In brackets: what changes in it does not last. */
  readonly subshell: boolean;
  readonly body: Script;
}

/** `NAME() { … }`: from now on there is a command of this name. */
export interface FunctionDefinition extends Redirected {
  readonly kind: "function";
  readonly name: string;
  readonly body: CompoundCommand;
}

/** `((…))`: fails when it is 0. */
export interface Calculation extends Redirected {
  readonly kind: "arithmetic";
  readonly expression: Word;
}

/** What stands in `[[ … ]]`. */
export type Test =
  | { readonly kind: "words"; readonly words: readonly Word[] }
  | { readonly kind: "not"; readonly test: Test }
  | { readonly kind: "both" | "either"; readonly tests: readonly Test[] };

export interface Question extends Redirected {
  readonly kind: "test";
  readonly test: Test;
}

export type CompoundCommand =
  | ForLoop
  | CountingLoop
  | Loop
  | Conditional
  | Choice
  | Group
  | FunctionDefinition
  | Calculation
  | Question;
export type Command = SimpleCommand | CompoundCommand;

/** When a pipeline runs, by how the one before it ended. */
export type Joint = "always" | "and" | "or";

export interface Pipeline {
  readonly joint: Joint;
  /** `!`: what fails succeeds. */
  readonly negated: boolean;
  /** Prefixed with `time`. */
  readonly timed: boolean;
  readonly commands: readonly Command[];
  /** `&`: nobody waits for it. */
  readonly background: boolean;
}

export type Script = readonly Pipeline[];

export interface ScriptError {
  /** More text may make it whole: a quote, a here-document, a loop or a pipe is still open. */
  readonly incomplete: boolean;
  /** The shell's error message, without the shell name prefix. */
  readonly message: string;
}

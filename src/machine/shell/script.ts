/** The syntax tree of bash and POSIX shell scripts: lists of pipelines of commands. */

/** A piece of a word. */
export type Part =
  | {
      readonly kind: "text";
      readonly text: string;
      /** Quoted or escaped text is exempt from word splitting and globbing. */
      readonly quoted: boolean;
    }
  | Variable
  /** A command substitution, or a process substitution (`<(…)`) if `file` is set. */
  | { readonly kind: "command"; readonly body: Script; readonly quoted: boolean; readonly file?: string }
  | { readonly kind: "arithmetic"; readonly expression: Word; readonly quoted: boolean };

/** A parameter expansion. */
export interface Variable {
  readonly kind: "variable";
  readonly name: string;
  /** The array subscript: `@` or `*` for all elements, a key, or an arithmetic expression. */
  readonly index?: Word;
  /** Set for indirect expansion (`${!NAME}`) and for array keys (`${!NAME[@]}`). */
  readonly indirect?: true;
  /** The expansion operator, as in `${NAME:-…}`. */
  readonly change?: Change;
  readonly quoted: boolean;
}

export type Change =
  | { readonly kind: "length" }
  /** `-`, `=`, `?` and `+` test whether the variable is unset. With a colon, an empty value counts as unset. */
  | { readonly kind: "instead"; readonly sign: string; readonly empty: boolean; readonly word: Word }
  /** `#` and `%` remove a matching prefix or suffix. `##` and `%%` remove the longest match. */
  | { readonly kind: "cut"; readonly atEnd: boolean; readonly longest: boolean; readonly pattern: Word }
  | {
      readonly kind: "replace";
      /** `/` replaces the first match, `//` all matches, `/#` a prefix, and `/%` a suffix. */
      readonly where: "" | "/" | "#" | "%";
      readonly pattern: Word;
      readonly by: Word;
    }
  /** `${NAME:FROM:LENGTH}`, where both operands are arithmetic expressions. */
  | { readonly kind: "slice"; readonly from: Word; readonly length: Word | undefined }
  /** `^` and `,` change the case of the first letter; `^^` and `,,` change all letters. */
  | { readonly kind: "case"; readonly upper: boolean; readonly every: boolean };

export type Word = readonly Part[];

export type Redirect =
  /** `fd` is 1 for stdout, 2 for stderr, or 3 for both. */
  | { readonly kind: "write" | "append"; readonly fd: 1 | 2 | 3; readonly target: Word }
  | { readonly kind: "read"; readonly target: Word }
  /** A here-document or here-string. */
  | { readonly kind: "text"; readonly text: Word }
  /** `2>&1` and `>&2`. */
  | { readonly kind: "join"; readonly from: 1 | 2; readonly to: 1 | 2 }
  /** Opens an additional descriptor, as in `3> file` or `3<> /dev/tcp/db/5432`. */
  | { readonly kind: "open"; readonly fd: number; readonly sign: string; readonly target: Word }
  /** Duplicates a descriptor (`>&3`, `3>&1`, `<&3`), or closes it if `to` is undefined. */
  | { readonly kind: "copy"; readonly fd: number; readonly to: number | undefined };

export interface Assignment {
  readonly name: string;
  /** The array subscript: a key or an arithmetic expression. */
  readonly index?: Word;
  /** True for `+=`. */
  readonly append: boolean;
  readonly value: Word;
  /** The values of an array: `NAME=(…)`. */
  readonly list?: readonly Word[];
  /** Set for arguments of `declare` and similar builtins, which are assigned after the declaration. */
  readonly isDeclared?: true;
}

export interface SimpleCommand {
  readonly kind: "simple";
  /** The 1-based line number. */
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
  /** If undefined, the loop iterates over the positional parameters. */
  readonly words: readonly Word[] | undefined;
  readonly body: Script;
}

/** A C-style `for ((…; …; …))` loop. Any of its arithmetic expressions may be empty. */
export interface CountingLoop extends Redirected {
  readonly kind: "count";
  readonly first: Word;
  readonly holds: Word;
  readonly step: Word;
  readonly body: Script;
}

/** A `while` or `until` loop. */
export interface Loop extends Redirected {
  readonly kind: "loop";
  readonly until: boolean;
  readonly condition: Script;
  readonly body: Script;
}

/** An `if` or `elif` branch. */
export interface Branch {
  readonly condition: Script;
  readonly body: Script;
}

export interface Conditional extends Redirected {
  readonly kind: "if";
  readonly branches: readonly Branch[];
  /** The `else` branch. */
  readonly otherwise: Script | undefined;
}

export interface Choice extends Redirected {
  readonly kind: "case";
  readonly word: Word;
  readonly branches: readonly { readonly patterns: readonly Word[]; readonly body: Script }[];
}

export interface Group extends Redirected {
  readonly kind: "group";
  /** True for `( … )`, whose state changes do not affect the parent shell. */
  readonly subshell: boolean;
  readonly body: Script;
}

/** A function definition, `NAME() { … }`. */
export interface FunctionDefinition extends Redirected {
  readonly kind: "function";
  readonly name: string;
  readonly body: CompoundCommand;
}

/** An arithmetic command, `((…))`, which fails if it evaluates to 0. */
export interface Calculation extends Redirected {
  readonly kind: "arithmetic";
  readonly expression: Word;
}

/** A conditional expression inside `[[ … ]]`. */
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

/** The operator that joins a pipeline to the previous one: `;`, `&&` or `||`. */
export type Joint = "always" | "and" | "or";

export interface Pipeline {
  readonly joint: Joint;
  /** Whether `!` inverts the exit status. */
  readonly negated: boolean;
  /** Prefixed with `time`. */
  readonly timed: boolean;
  readonly commands: readonly Command[];
  /** Whether the pipeline runs in the background (`&`). */
  readonly background: boolean;
}

export type Script = readonly Pipeline[];

export interface ScriptError {
  /** Whether more input could complete the script, as with an unclosed quote, here-document, loop or pipe. */
  readonly incomplete: boolean;
  /** The shell's error message, without the shell name prefix. */
  readonly message: string;
}

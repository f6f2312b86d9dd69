/** The definition of a kubectl command: data for parsing, help and completion, and its run function. */
import type { Task } from "../../../machine/kernel/task";
import type { Context } from "../context";

/**
 * pflag's value types. `strings`: repeated or comma-separated; `array`: repeated only; `map`: `key=value` pairs,
 * repeated or comma-separated.
 */
export type FlagType =
  | "bool"
  | "string"
  | "int"
  | "int32"
  | "int64"
  | "duration"
  | "strings"
  | "array"
  | "map";

/** Returns completions for a flag value or an argument. */
export type Completer = (context: Context, typed: string) => Task<readonly string[]>;

export interface Flag {
  readonly name: string;
  readonly short?: string;
  readonly type: FlagType;
  /** The default in command-line syntax, such as `"30s"`. If unset, the type's zero value is used. */
  readonly default?: string;
  /** Value when the flag is given without one (pflag's NoOptDefVal); booleans have `true`. */
  readonly bare?: string;
  readonly help: string;
  readonly hidden?: boolean;
  readonly required?: boolean;
  readonly complete?: readonly string[] | Completer;
}

/** How a command and its subcommands are grouped in `kubectl help`. */
export type Group =
  | "beginner"
  | "intermediate"
  | "deploy"
  | "cluster"
  | "debug"
  | "advanced"
  | "settings"
  | "other";

export interface Command {
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly group?: Group;
  /** One line for `kubectl help`. */
  readonly summary: string;
  /** The usage line, starting with the command name. */
  readonly usage: string;
  readonly examples?: readonly string[];
  readonly flags?: readonly Flag[];
  /** Flags that subcommands inherit. */
  readonly persistentFlags?: readonly Flag[];
  readonly commands?: readonly Command[];
  /** Stops flag parsing at the first positional argument and passes the rest through. */
  readonly stopsAtFirstArgument?: boolean;
  readonly hidden?: boolean;
  /** Whether the command accepts the deprecated `--record` flag. */
  readonly records?: boolean;
  /** Unknown command names for which this command is suggested. */
  readonly suggestFor?: readonly string[];
  /** A group whose help goes to standard error when it is called without a subcommand. */
  readonly helpToStderr?: boolean;
  /** The exit code for failures, if 1 has another meaning. Default: 1. */
  readonly failureCode?: number;
  /** Whether a command group exits with 0 when it is called without a subcommand. */
  readonly helpIsSuccess?: boolean;
  /** Completes a positional argument, given the preceding arguments. */
  readonly complete?: (context: Context, before: readonly string[], typed: string) => Task<readonly string[]>;
  /** Runs the command and returns its exit code. Command groups omit it and print their help. */
  readonly run?: (context: Context) => Task<number>;
}

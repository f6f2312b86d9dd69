import { assertNever } from "../../shared/assert";
import type {
  Assignment,
  Change,
  Command,
  Loop,
  Part,
  Pipeline,
  Redirect,
  Script,
  Test,
  Word,
} from "./script";

/** Wraps a command in a single-command pipeline. */
export const alone = (command: Command): Pipeline => ({
  joint: "always",
  negated: false,
  timed: false,
  commands: [command],
  background: false,
});

/** Yields all commands of a script, including those in loops, groups, functions and `$(…)`. */
export function* commandsOf(script: Script): Generator<Command> {
  for (const { commands } of script) for (const command of commands) yield* within(command);
}

/** Returns the text of a word if it has no expansions. */
export const literal = (word: Word): string | undefined =>
  word.every((part) => part.kind === "text") ? word.map((part) => part.text).join("") : undefined;

/** Whether the loop condition is constant, as in `while true` or `until false`. */
export function isAlways({ condition: [pipeline, ...more], until }: Loop): boolean {
  const [command] = pipeline?.commands ?? [];
  if (command?.kind !== "simple" || more.length > 0) return false;
  return (until ? /^false$/ : /^(?:true|:|\[ (?:1|true) \])$/).test(command.words.map(literal).join(" "));
}

/** True if static analysis finds no way out of the loop. */
export const neverEnds = (loop: Loop, functions: ReadonlyMap<string, unknown>): boolean =>
  isAlways(loop) &&
  ![...commandsOf(loop.body)].some((command) => {
    const name = (command.kind === "simple" && literal(command.words[0] ?? [])) || "";
    return /^(?:break|exit|return|eval|source|\.)$/.test(name) || functions.has(name);
  });

function* within(command: Command): Generator<Command> {
  yield command;
  for (const word of [...command.redirects.map(targetOf), ...wordsOf(command)])
    for (const part of word) yield* inPart(part);
  for (const script of scriptsOf(command)) yield* commandsOf(script);
}

function* inPart(part: Part): Generator<Command> {
  if (part.kind === "command") yield* commandsOf(part.body);
  const words =
    part.kind === "arithmetic"
      ? [part.expression]
      : part.kind === "variable"
        ? [part.index ?? [], ...inChange(part.change)]
        : [];
  for (const word of words) for (const inner of word) yield* inPart(inner);
}

function inChange(change: Change | undefined): readonly Word[] {
  switch (change?.kind) {
    case "instead":
      return [change.word];
    case "cut":
      return [change.pattern];
    case "replace":
      return [change.pattern, change.by];
    case "slice":
      return [change.from, change.length ?? []];
    default:
      return [];
  }
}

const targetOf = (r: Redirect): Word => ("target" in r ? r.target : r.kind === "text" ? r.text : []);

const inTest = (test: Test): readonly Word[] =>
  test.kind === "words" ? test.words : test.kind === "not" ? inTest(test.test) : test.tests.flatMap(inTest);

const valuesOf = ({ value, index = [], list = [] }: Assignment): readonly Word[] => [value, index, ...list];

export function wordsOf(command: Command): readonly Word[] {
  switch (command.kind) {
    case "simple":
      return [...command.words, ...command.assignments.flatMap(valuesOf)];
    case "for":
      return command.words ?? [];
    case "case":
      return [command.word, ...command.branches.flatMap((b) => b.patterns)];
    case "test":
      return inTest(command.test);
    case "arithmetic":
      return [command.expression];
    case "count":
      return [command.first, command.holds, command.step];
    default:
      return [];
  }
}

function scriptsOf(command: Command): readonly Script[] {
  switch (command.kind) {
    case "simple":
    case "test":
    case "arithmetic":
      return [];
    case "for":
    case "count":
    case "group":
      return [command.body];
    case "function":
      return [[alone(command.body)]];
    case "loop":
      return [command.condition, command.body];
    case "if":
      return [...command.branches.flatMap((b) => [b.condition, b.body]), command.otherwise ?? []];
    case "case":
      return command.branches.map((b) => b.body);
    default:
      return assertNever(command);
  }
}

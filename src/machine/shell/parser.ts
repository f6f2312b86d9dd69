import { err, ok, type Result } from "../../shared/result";
import { assignmentsOf } from "./assignment";
import { INCOMPLETE, ScriptFault, TOO_DEEP, unexpected } from "./fault";
import { plain, tokenize, type Operator, type Token } from "./lexer";
import type {
  Assignment,
  Branch,
  Choice,
  Command,
  CompoundCommand,
  Conditional,
  Joint,
  Pipeline,
  Redirect,
  Script,
  ScriptError,
  Test,
  Word,
} from "./script";
import { alone } from "./walk";

/** Nesting limits for compound commands and for `$(…)`. The first resets inside each substitution. */
const MAX_NESTING_DEPTH = 12;
const MAX_SUBSTITUTION_DEPTH = 6;

const TARGETS: Partial<Record<Operator, (target: Word) => Redirect>> = {
  ">": (target) => ({ kind: "write", fd: 1, target }),
  ">|": (target) => ({ kind: "write", fd: 1, target }),
  ">>": (target) => ({ kind: "append", fd: 1, target }),
  "1>": (target) => ({ kind: "write", fd: 1, target }),
  "1>>": (target) => ({ kind: "append", fd: 1, target }),
  "2>": (target) => ({ kind: "write", fd: 2, target }),
  "2>>": (target) => ({ kind: "append", fd: 2, target }),
  "&>": (target) => ({ kind: "write", fd: 3, target }),
  "&>>": (target) => ({ kind: "append", fd: 3, target }),
  "<": (target) => ({ kind: "read", target }),
  "<<<": (target) => ({ kind: "text", text: [...target, { kind: "text", text: "\n", quoted: true }] }),
};

const opening =
  ({ fd, sign }: { readonly fd: number; readonly sign: string }) =>
  (target: Word): Redirect => ({ kind: "open", fd, sign, target });

/** `2>&1` */
const ERRORS_TOO: Redirect = { kind: "join", from: 2, to: 1 };

const JOINS: Partial<Record<Operator, Redirect>> = {
  "2>&1": ERRORS_TOO,
  ">&2": { kind: "join", from: 1, to: 2 },
  "1>&2": { kind: "join", from: 1, to: 2 },
  ">&1": { kind: "join", from: 1, to: 1 },
};

const JOINTS: Partial<Record<Operator, Joint>> = {
  ";": "always",
  "\n": "always",
  "&": "always",
  "&&": "and",
  "||": "or",
};

/** Reserved words that close a block. */
const CLOSING: ReadonlySet<string> = new Set(["do", "done", "then", "else", "elif", "fi", "esac", "}"]);
/** Unsupported keywords. */
const UNKNOWN: ReadonlySet<string> = new Set(["select", "coproc"]);

/** Parses a script into a syntax tree. */
export function parseScript(text: string): Result<Script, ScriptError> {
  try {
    return ok(parseAt(text, 0, 1));
  } catch (error) {
    if (error instanceof ScriptFault) return err(error.error);
    throw error;
  }
}

/** @param depth the number of enclosing `$(…)` substitutions */
function parseAt(text: string, depth: number, line: number): Script {
  if (depth > MAX_SUBSTITUTION_DEPTH) throw new ScriptFault(TOO_DEEP);
  const inner = (part: string, from: number): Script => parseAt(part, depth + 1, from);
  return new Parser(tokenize(text, inner, line)).whole();
}

class Parser {
  readonly #tokens: readonly Token[];
  #at = 0;
  #depth = 0;

  constructor(tokens: readonly Token[]) {
    this.#tokens = tokens;
  }

  whole(): Script {
    const script = this.#list([]);
    const left = this.#tokens[this.#at];
    if (left !== undefined) throw new ScriptFault(unexpected(shown(left)));
    return script;
  }

  /** Parses pipelines up to a closing token, without consuming it. */
  #list(closing: readonly string[]): Script {
    const script: Pipeline[] = [];
    let joint: Joint = "always";
    for (;;) {
      this.#skipLines();
      if (this.#ends(closing)) {
        if (joint === "always") return script;
        throw new ScriptFault(this.#token === undefined ? INCOMPLETE : unexpected(shown(this.#token)));
      }
      script.push(this.#pipeline(joint));
      const operator = this.#operator;
      const next = operator === undefined ? undefined : JOINTS[operator];
      if (next === undefined) return script;
      this.#at++;
      if (operator === "&") moveToBackground(script);
      joint = next;
    }
  }

  /** Parses a nonempty command list that ends at one of the closing tokens. */
  #body(...closing: readonly string[]): Script {
    if (++this.#depth > MAX_NESTING_DEPTH) throw new ScriptFault(TOO_DEEP);
    const body = this.#list(closing);
    this.#depth--;
    if (body.length === 0 && this.#token !== undefined) throw new ScriptFault(unexpected(shown(this.#token)));
    this.#expect(...closing);
    return body;
  }

  #pipeline(joint: Joint): Pipeline {
    let negated = false;
    const timed = this.#word === "time";
    if (timed) this.#at++;
    while (this.#word === "!") {
      negated = !negated;
      this.#at++;
    }
    const commands = [this.#command()];
    while (this.#isOperator("|") || this.#isOperator("|&")) {
      const last = commands.at(-1) as Command;
      if (this.#isOperator("|&"))
        commands[commands.length - 1] = { ...last, redirects: [...last.redirects, ERRORS_TOO] };
      this.#at++;
      this.#skipLines();
      commands.push(this.#command());
    }
    return { joint, negated, timed, commands, background: false };
  }

  #command(): Command {
    const compound = this.#compound();
    if (compound === undefined) return this.#simple();
    return { ...compound, redirects: this.#redirects() };
  }

  #compound(): CompoundCommand | undefined {
    const token = this.#token;
    if (this.#isOperator("(")) return this.#group(")");
    if (token?.kind === "arithmetic") {
      this.#at++;
      return { kind: "arithmetic", expression: token.words[0] ?? [], redirects: [] };
    }
    const word = this.#word;
    if (word !== undefined && this.#isOperator("(", 1) && this.#isOperator(")", 2))
      return this.#function(word, 3);
    switch (word) {
      case "{":
        return this.#group("}");
      case "for":
        return this.#for();
      case "while":
      case "until": {
        this.#at++;
        const condition = this.#body("do");
        this.#at++;
        const body = this.#body("done");
        this.#at++;
        return { kind: "loop", until: word === "until", condition, body, redirects: [] };
      }
      case "if":
        return this.#if();
      case "case":
        return this.#case();
      case "[[":
        return this.#question();
      case "function": {
        this.#at++;
        const bracketed = this.#isOperator("(", 1) && this.#isOperator(")", 2);
        return this.#function(this.#word ?? "", bracketed ? 3 : 1);
      }
      default:
        if (word !== undefined && UNKNOWN.has(word))
          throw new ScriptFault({ incomplete: false, message: `${word}: not understood by this shell` });
        if (word !== undefined && CLOSING.has(word)) throw new ScriptFault(unexpected(word));
        return undefined;
    }
  }

  #group(close: ")" | "}"): CompoundCommand {
    this.#at++;
    const body = this.#body(close);
    this.#at++;
    return { kind: "group", subshell: close === ")", body, redirects: [] };
  }

  /** @param length the number of tokens in the function header, including parentheses */
  #function(name: string, length: number): CompoundCommand {
    if (!/^[\w.:-]+$/.test(name))
      throw new ScriptFault({ incomplete: false, message: `\`${name}': not a valid identifier` });
    this.#at += length;
    this.#skipLines();
    if (this.#token === undefined) throw new ScriptFault(INCOMPLETE);
    const body = this.#compound();
    if (body === undefined) throw new ScriptFault(unexpected(shown(this.#token)));
    return { kind: "function", name, body: { ...body, redirects: this.#redirects() }, redirects: [] };
  }

  #case(): Choice {
    this.#at++;
    const word = this.#anyWord();
    this.#skipLines();
    this.#expect("in");
    this.#at++;
    const branches: { patterns: Word[]; body: Script }[] = [];
    for (;;) {
      this.#skipLines();
      if (this.#word === "esac") break;
      if (this.#isOperator("(")) this.#at++;
      const patterns = [this.#anyWord()];
      while (this.#isOperator("|")) {
        this.#at++;
        patterns.push(this.#anyWord());
      }
      this.#expect(")");
      this.#at++;
      if (++this.#depth > MAX_NESTING_DEPTH) throw new ScriptFault(TOO_DEEP);
      branches.push({ patterns, body: this.#list([";;", "esac"]) });
      this.#depth--;
      this.#expect(";;", "esac");
      if (this.#isOperator(";;")) this.#at++;
    }
    this.#at++;
    return { kind: "case", word, branches, redirects: [] };
  }

  #anyWord(): Word {
    const token = this.#token;
    if (token?.kind !== "word")
      throw new ScriptFault(token === undefined ? INCOMPLETE : unexpected(shown(token)));
    this.#at++;
    return token.word;
  }

  #question(): CompoundCommand {
    this.#at++;
    const test = this.#either();
    this.#expect("]]");
    this.#at++;
    return { kind: "test", test, redirects: [] };
  }

  #either(): Test {
    if (++this.#depth > MAX_NESTING_DEPTH) throw new ScriptFault(TOO_DEEP);
    const tests = [this.#both()];
    while (this.#isOperator("||")) {
      this.#at++;
      tests.push(this.#both());
    }
    this.#depth--;
    return tests.length === 1 ? (tests[0] as Test) : { kind: "either", tests };
  }

  #both(): Test {
    const tests = [this.#oneTest()];
    while (this.#isOperator("&&")) {
      this.#at++;
      tests.push(this.#oneTest());
    }
    return tests.length === 1 ? (tests[0] as Test) : { kind: "both", tests };
  }

  #oneTest(): Test {
    this.#skipLines();
    let negated = false;
    for (; this.#word === "!"; this.#at++) negated = !negated;
    let test: Test;
    if (this.#isOperator("(")) {
      this.#at++;
      test = this.#either();
      this.#expect(")");
      this.#at++;
    } else {
      const words: Word[] = [];
      for (;;) {
        const token = this.#token;
        const compares = token?.kind === "operator" && (token.operator === "<" || token.operator === ">");
        if (compares) words.push([{ kind: "text", text: token.operator, quoted: false }]);
        else if (token?.kind === "word" && this.#word !== "]]") words.push(token.word);
        else break;
        this.#at++;
      }
      if (words.length === 0) this.#expect();
      test = { kind: "words", words };
    }
    this.#skipLines();
    return negated ? { kind: "not", test } : test;
  }

  #for(): CompoundCommand {
    this.#at++;
    const counting = this.#token;
    if (counting?.kind === "arithmetic") {
      this.#at++;
      const [first = [], holds = [], step = []] = counting.words;
      return { kind: "count", first, holds, step, body: this.#loopBody(), redirects: [] };
    }
    const name = this.#word;
    if (name === undefined || !/^[A-Za-z_]\w*$/.test(name)) {
      if (this.#token === undefined) throw new ScriptFault(INCOMPLETE);
      throw new ScriptFault({
        incomplete: false,
        message:
          name === undefined ? unexpected(shown(this.#token)).message : `\`${name}': not a valid identifier`,
      });
    }
    this.#at++;
    this.#skipLines();
    let words: Word[] | undefined;
    if (this.#word === "in") {
      words = [];
      this.#at++;
      for (let token = this.#token; token?.kind === "word"; token = this.#token) {
        words.push(token.word);
        this.#at++;
      }
    }
    return { kind: "for", name, words, body: this.#loopBody(), redirects: [] };
  }

  #loopBody(): Script {
    if (this.#isOperator(";")) this.#at++;
    this.#skipLines();
    this.#expect("do");
    this.#at++;
    const body = this.#body("done");
    this.#at++;
    return body;
  }

  #if(): Conditional {
    const branches: Branch[] = [];
    do {
      this.#at++;
      const condition = this.#body("then");
      this.#at++;
      branches.push({ condition, body: this.#body("elif", "else", "fi") });
    } while (this.#word === "elif");
    let otherwise: Script | undefined;
    if (this.#word === "else") {
      this.#at++;
      otherwise = this.#body("fi");
    }
    this.#at++;
    return { kind: "if", branches, otherwise, redirects: [] };
  }

  #simple(): Command {
    const assignments: Assignment[] = [];
    const declared: Assignment[] = [];
    const words: Word[] = [];
    const redirects: Redirect[] = [];
    const line = this.#token?.line ?? 1;
    for (;;) {
      redirects.push(...this.#redirects());
      const token = this.#token;
      if (token?.kind !== "word") break;
      this.#at++;
      const found =
        words.length === 0 || token.list !== undefined ? assignmentsOf(token.word, token.list) : [];
      const [first] = found;
      if (first === undefined) words.push(token.word);
      else if (words.length > 0) words.push([{ kind: "text", text: first.name, quoted: false }]);
      for (const one of found)
        if (words.length === 0) assignments.push(one);
        else declared.push({ ...one, isDeclared: true });
    }
    if (assignments.length + words.length + redirects.length === 0)
      throw new ScriptFault(this.#token === undefined ? INCOMPLETE : unexpected(shown(this.#token)));
    const command: Command = { kind: "simple", line, assignments, words, redirects };
    if (declared.length === 0) return command;
    // Rewrite `local a=(x y)` as `local a; a=(x y)`.
    const filling: Command = { kind: "simple", line, assignments: declared, words: [], redirects: [] };
    return { kind: "group", subshell: false, body: [alone(command), alone(filling)], redirects: [] };
  }

  #redirects(): Redirect[] {
    const found: Redirect[] = [];
    for (;;) {
      const token = this.#token;
      if (token?.kind === "document") {
        found.push({ kind: "text", text: token.word });
        this.#at++;
        continue;
      }
      const operator = this.#operator;
      const join =
        token?.kind === "copy"
          ? { kind: token.kind, fd: token.fd, to: token.to }
          : operator && JOINS[operator];
      const target = token?.kind === "open" ? opening(token) : operator && TARGETS[operator];
      if (join === undefined && target === undefined) return found;
      this.#at++;
      if (join !== undefined) found.push(join);
      if (target === undefined) continue;
      const name = this.#token;
      if (name?.kind !== "word") throw new ScriptFault(unexpected(name === undefined ? "\n" : shown(name)));
      found.push(target(name.word));
      this.#at++;
    }
  }

  #skipLines(): void {
    while (this.#isOperator("\n")) this.#at++;
  }

  #isOperator(operator: Operator, ahead = 0): boolean {
    const token = this.#tokens[this.#at + ahead];
    return token?.kind === "operator" && token.operator === operator;
  }

  get #token(): Token | undefined {
    return this.#tokens[this.#at];
  }

  get #operator(): Operator | undefined {
    const token = this.#token;
    return token?.kind === "operator" ? token.operator : undefined;
  }

  /** The current word, if it has no quotes or expansions. */
  get #word(): string | undefined {
    const token = this.#token;
    return token?.kind === "word" ? plain(token.word) : undefined;
  }

  #ends(closing: readonly string[]): boolean {
    if (this.#token === undefined) return true;
    const here = this.#word ?? this.#operator ?? "";
    return closing.includes(here);
  }

  #expect(...words: readonly string[]): void {
    if (this.#token === undefined) throw new ScriptFault(INCOMPLETE);
    if (!this.#ends(words)) throw new ScriptFault(unexpected(shown(this.#token)));
  }
}

function shown(token: Token): string {
  if (token.kind === "operator") return token.operator;
  if (token.kind === "arithmetic") return "((";
  if (token.kind === "copy" || token.kind === "open") return String(token.fd);
  return token.word.map((part) => (part.kind === "text" ? part.text : "$")).join("");
}

/** Turns the AND-OR list before `&` into a background job. */
function moveToBackground(script: Pipeline[]): void {
  const from = script.findLastIndex((pipeline) => pipeline.joint === "always");
  const list = script.splice(from);
  const [only] = list;
  if (only !== undefined && list.length === 1) script.push({ ...only, background: true });
  else {
    const group: Command = { kind: "group", subshell: true, body: list, redirects: [] };
    script.push({ ...alone(group), background: true });
  }
}

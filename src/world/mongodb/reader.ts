/** Parses MongoDB shell input: call chains with JavaScript literals as arguments. */
import { EPOCH_SECONDS, formatTime } from "../kit/api";
import { SECOND, type Process } from "../kit/kernel";
import { MongoError, type Value } from "./values";

/** `.find({ … })`, or `.questions` without arguments. */
export interface Link {
  readonly name: string;
  readonly args?: readonly Value[];
}
export type Chain = readonly Link[];

/** A call chain used as an argument, which is evaluated first. */
export class Nested {
  readonly chain: Chain;

  constructor(chain: Chain) {
    this.chain = chain;
  }
}

const BLANK = /(?:\s|\/\/[^\n]*|\/\*[^]*?\*\/)*/y;
const NAME = /[A-Za-z_$][\w$]*/y;
const NUMBER = /-?\d+(?:\.\d+)?(?:e[-+]?\d+)?/iy;
const ESCAPES: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r" };
const WORDS: Readonly<Record<string, Value>> = { true: true, false: false, null: null, undefined: null };

/** Generates an ObjectId from a timestamp and a unique suffix. */
export function objectId(process: Process): Value {
  const hex = (length: number): string => {
    const rng = process.kernel.rng("mongo");
    return Array.from({ length }, () => rng.below(16).toString(16)).join("");
  };
  const seconds = EPOCH_SECONDS + Math.floor(process.wallTime / SECOND);
  return { $oid: seconds.toString(16).padStart(8, "0") + hex(16) };
}

export class Reader {
  #at = 0;
  readonly #text: string;
  readonly #process: Process;

  constructor(text: string, process: Process) {
    this.#text = text;
    this.#process = process;
  }

  /** Parses all statements. */
  chains(): readonly Chain[] {
    const chains: Chain[] = [];
    for (;;) {
      while (this.#take(";"));
      if (this.#at >= this.#text.length) return chains;
      chains.push(this.#chain());
    }
  }

  #match(pattern: RegExp): string | undefined {
    BLANK.lastIndex = this.#at;
    BLANK.exec(this.#text);
    this.#at = BLANK.lastIndex;
    pattern.lastIndex = this.#at;
    const found = pattern.exec(this.#text)?.[0];
    if (found !== undefined) this.#at = pattern.lastIndex;
    return found;
  }

  #take(sign: string): boolean {
    this.#match(/(?:)/y);
    const isNext = this.#text.startsWith(sign, this.#at);
    if (isNext) this.#at += sign.length;
    return isNext;
  }

  #need(sign: string): void {
    if (!this.#take(sign)) this.#fail();
  }

  #fail(): never {
    const before = this.#text.slice(0, this.#at).split("\n");
    const where = `(${before.length}:${before.at(-1)?.length ?? 0})`;
    throw new MongoError(
      this.#at >= this.#text.length ? `Unexpected end of input. ${where}` : `Unexpected token. ${where}`,
      "SyntaxError",
    );
  }

  #chain(): Chain {
    const links: Link[] = [];
    do {
      const name = this.#match(NAME) ?? this.#fail();
      const isCall = this.#take("(");
      links.push(isCall ? { name, args: this.#list(")") } : { name });
      while (this.#take("[")) {
        const [key] = this.#list("]");
        links.push({ name: String(key) });
      }
    } while (this.#take("."));
    return links;
  }

  #list(close: string): readonly Value[] {
    const values: Value[] = [];
    while (!this.#take(close)) {
      values.push(this.#value());
      if (!this.#take(",")) {
        this.#need(close);
        break;
      }
    }
    return values;
  }

  #value(): Value {
    if (this.#take("[")) return this.#list("]");
    if (this.#take("{")) return this.#object();
    const text = this.#string();
    if (text !== undefined) return text;
    const number = this.#match(NUMBER);
    if (number !== undefined) return Number(number);
    const start = this.#at;
    let name = this.#match(NAME) ?? this.#fail();
    if (name === "db" || name === "rs") {
      this.#at = start;
      return new Nested(this.#chain());
    }
    if (name === "new") name = this.#match(NAME) ?? this.#fail();
    if (Object.hasOwn(WORDS, name)) return WORDS[name];
    const args = this.#take("(") ? this.#list(")") : undefined;
    if (name === "Date" || name === "ISODate")
      return { $date: typeof args?.[0] === "string" ? args[0] : formatTime(this.#process.wallTime) };
    if (name === "ObjectId")
      return typeof args?.[0] === "string" ? { $oid: args[0] } : objectId(this.#process);
    if (/^(?:Number\w+|Timestamp)$/.test(name)) return Number(args?.[0] ?? 0);
    if (name === "printjson" || name === "print") return name;
    throw new MongoError(`${name} is not defined`, "ReferenceError");
  }

  #object(): Value {
    const entries: [string, Value][] = [];
    while (!this.#take("}")) {
      const key = this.#string() ?? this.#match(NAME) ?? this.#match(NUMBER) ?? this.#fail();
      this.#need(":");
      entries.push([key, this.#value()]);
      if (!this.#take(",")) {
        this.#need("}");
        break;
      }
    }
    return Object.fromEntries(entries);
  }

  #string(): string | undefined {
    const quote = ['"', "'", "`"].find((sign) => this.#take(sign));
    if (quote === undefined) return undefined;
    let text = "";
    for (; this.#at < this.#text.length; this.#at++) {
      const letter = this.#text.charAt(this.#at);
      if (letter === quote) {
        this.#at++;
        return text;
      }
      if (letter === "\\") {
        const next = this.#text.charAt(++this.#at);
        text += ESCAPES[next] ?? next;
      } else text += letter;
    }
    return this.#fail();
  }
}

/** Whether the input is incomplete and needs a continuation line. */
export function isOpen(text: string): boolean {
  const bare = text.replaceAll(/"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|`(?:[^`\\]|\\.)*`/g, "");
  return (bare.match(/[([{]/g) ?? []).length > (bare.match(/[)\]}]/g) ?? []).length;
}

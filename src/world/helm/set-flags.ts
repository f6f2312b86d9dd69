/** Reads the text of `--set` and its variants, with the grammar and the errors of Helm's `strvals`. */
import { inspectJson, isGoMap } from "../kit/api";
import { fail, Failure, goQuote } from "../kit/kubectl";
import { readJson } from "../kit/shared";
import { goTypeOf } from "./go-struct";
import type { Values } from "./values";

/** In the order in which Helm applies them. */
export const SET_FLAGS = ["set-json", "set", "set-string", "set-file", "set-literal"] as const;
export type SetFlag = (typeof SET_FLAGS)[number];

const MAX_INDEX = 65_536;
const MAX_DOTS = 30;
/** Helm limits neither the indices of a key nor the items that they add. */
const MAX_INDICES = 100;
const MAX_ITEMS = 1_000_000;

const isInt64 = (number: bigint): boolean => BigInt.asIntN(64, number) === number;

/** Numbers are integers, unlike those in values files. A leading zero keeps a number as text. */
function typed(text: string): unknown {
  const word = text.toLowerCase();
  if (word === "true" || word === "false") return word === "true";
  if (word === "null") return null;
  return /^(?:0|(?:[-+]\d|[1-9])\d*)$/.test(text) && isInt64(BigInt(text)) ? BigInt(text) : text;
}

const wrongType = (value: unknown, wanted: unknown): Failure =>
  fail(
    `unable to parse key: interface conversion: interface {} is ${goTypeOf(value)}, not ${goTypeOf(wanted)}`,
  );

/** The numbers of dots and indices so far in a key. */
interface Depth {
  readonly dots: number;
  readonly indices: number;
}

class Assignments {
  readonly #text: string;
  readonly #flag: SetFlag;
  readonly #valueOf: (text: string) => unknown;
  #at = 0;
  #items = 0;
  /** The text ended within an assignment. That is no error, but it adds no item to a list. */
  #isCut = false;

  constructor(text: string, flag: SetFlag, valueOf: (text: string) => unknown) {
    this.#text = text;
    this.#flag = flag;
    this.#valueOf = valueOf;
  }

  applyTo(values: Values): Values {
    let made = values;
    while (this.#at < this.#text.length) made = this.#inMap(made, { dots: 0, indices: 0 });
    return made;
  }

  /** Consumes the text up to one of the signs, and that sign. It is undefined at the end of the text. */
  #until(signs: string): readonly [text: string, sign: string | undefined] {
    let text = "";
    for (;;) {
      const next = this.#text[this.#at++];
      if (next === undefined || signs.includes(next)) return [text, next];
      text += next === "\\" && this.#flag !== "set-literal" ? (this.#text[this.#at++] ?? "") : next;
    }
  }

  #inMap(map: Values, depth: Depth): Values {
    const [key, sign] = this.#until(this.#flag === "set-literal" ? "=[." : "=[.,");
    const put = (value: unknown): Values => (key === "" ? map : { ...map, [key]: value });
    const old = (missing: unknown): unknown => (Object.hasOwn(map, key) ? map[key] : missing);
    if (sign === "=") {
      this.#isCut = this.#at === this.#text.length && !["set-json", "set-literal"].includes(this.#flag);
      return put(this.#value());
    }
    if (sign === "[") {
      const index = this.#index();
      return index === undefined ? map : put(this.#inList(old([]), index, depth));
    }
    if (sign === ".") {
      if (depth.dots === MAX_DOTS)
        throw fail(`value name nested level is greater than maximum supported nested level of ${MAX_DOTS}`);
      const before = old({});
      if (!isGoMap(before)) throw wrongType(before, {});
      const inner = this.#inMap(before, { ...depth, dots: depth.dots + 1 });
      if (Object.keys(inner).length > 0) return put(inner);
      if (!this.#isCut) throw fail(`key map ${goQuote(key)} has no value`);
      return map;
    }
    if (sign === ",") throw fail(`key ${goQuote(key)} has no value (cannot end with ,)`);
    if (key !== "") throw fail(`key ${goQuote(key)} has no value`);
    this.#isCut = true;
    return map;
  }

  #index(): number | undefined {
    const [text, sign] = this.#until("]");
    this.#isCut = sign === undefined;
    if (this.#isCut) return undefined;
    const wrong = (why: string): Failure =>
      fail(`error parsing index: strconv.Atoi: parsing ${goQuote(text)}: ${why}`);
    if (!/^[-+]?\d+$/.test(text)) throw wrong("invalid syntax");
    if (!isInt64(BigInt(text))) throw wrong("value out of range");
    return Number(BigInt(text));
  }

  #inList(list: unknown, index: number, outer: Depth): readonly unknown[] {
    if (!Array.isArray(list)) throw wrongType(list, []);
    if (index < 0) throw fail(`negative ${index} index not allowed`);
    if (outer.indices === MAX_INDICES) throw fail(`Kubarium reads up to ${MAX_INDICES} indices in a key`);
    const depth = { ...outer, indices: outer.indices + 1 };
    const [extra, sign] = this.#until("=[.");
    if (extra !== "") {
      const letters = Array.from(extra, (one) =>
        one === "'" ? "\\'" : one === '"' ? one : goQuote(one).slice(1, -1),
      );
      throw fail(`unexpected data at end of array index: ['${letters.join("' '")}']`);
    }
    const old: unknown = list[index];
    let item: unknown;
    if (sign === "=") item = this.#value();
    else if (sign === ".") item = this.#inMap(isGoMap(old) ? old : {}, depth);
    else if (sign === "[") {
      const next = this.#index();
      item = next === undefined ? old : this.#inList(old ?? [], next, depth);
      if (this.#isCut && old === null) return list;
    } else {
      this.#isCut = true;
      return list;
    }
    return this.#isCut && index >= list.length ? list : this.#withItem(list, index, item);
  }

  #withItem(list: readonly unknown[], index: number, item: unknown): readonly unknown[] {
    if (index > MAX_INDEX)
      throw fail(`index of ${index} is greater than maximum supported index of ${MAX_INDEX}`);
    const added = Math.max(0, index + 1 - list.length);
    this.#items += added;
    if (this.#items > MAX_ITEMS) throw fail(`Kubarium adds up to ${MAX_ITEMS} list items for a flag`);
    return [...list, ...Array.from({ length: added }, () => null)].with(index, item);
  }

  #value(): unknown {
    if (this.#flag === "set-json") return this.#json();
    if (this.#flag === "set-literal") return this.#until("")[0];
    if (this.#at === this.#text.length) return "";
    if (this.#text[this.#at] !== "{") return this.#valueOf(this.#until(",")[0]);
    this.#at++;
    const items: unknown[] = [];
    for (;;) {
      const [text, sign] = this.#until(",}");
      if (sign === undefined) throw fail("list must terminate with '}'");
      items.push(this.#valueOf(text));
      if (sign === "}") break;
    }
    if (this.#text[this.#at] === ",") this.#at++;
    return items;
  }

  /** Skips spaces and a comma. @returns whether the assignment ends here */
  #skipEnd(): boolean {
    while (/\s/.test(this.#text[this.#at] ?? "")) this.#at++;
    const isEnd = (this.#text[this.#at] ?? ",") === ",";
    if (isEnd) this.#at++;
    return isEnd;
  }

  #json(): unknown {
    if (this.#skipEnd()) return null;
    const rest = this.#text.slice(this.#at);
    // A valid value ends where the whole rest stops being valid. Long numbers are rounded, so they are no error.
    const rounded = rest.replace(/\d{16,}/g, (digits) => "1".padEnd(digits.length, "0"));
    const end = (inspectJson(rounded).offset ?? rest.length + 1) - 1;
    const value = readJson(rest.slice(0, end));
    if (value === undefined) throw fail("invalid JSON");
    this.#at += end;
    this.#skipEnd();
    return value;
  }
}

/**
 * Applies the assignments of one flag, such as `a.b=1,c[0]=x`.
 * @param read gives the content of a file, for `--set-file`
 * @throws Failure if the text is invalid, or if a key leads through a value of another type
 */
export function setValues(
  values: Values,
  text: string,
  flag: SetFlag,
  read: (file: string) => string = String,
): Values {
  try {
    return new Assignments(text, flag, flag === "set" ? typed : flag === "set-file" ? read : String).applyTo(
      values,
    );
  } catch (e) {
    if (!(e instanceof Failure)) throw e;
    throw fail(`failed parsing --${flag} data${flag === "set-json" ? ` ${text}` : `: ${e.message}`}`);
  }
}

/** Sprig's functions for upper and lower case. Go maps each character to one character, whatever its neighbors. */
import { spend } from "../../kit/shared";

function toUpper(char: string): string {
  const [upper = char, more] = char.toUpperCase();
  if (more === undefined) return upper;
  // Of the letters that grow, such as ß, only the Greek ones with an iota below have a capital of their own.
  const code = char.codePointAt(0) ?? 0;
  if (/[ᾀ-ᾇᾐ-ᾗᾠ-ᾧ]/.test(char)) return String.fromCodePoint(code + 8);
  return /[ᾳῃῳ]/.test(char) ? String.fromCodePoint(code + 9) : char;
}

function toLower(char: string): string {
  const [lower = char] = char.toLowerCase();
  return lower;
}

/** Differs from upper case for digraphs such as ǆ, and for Georgian. */
function toTitle(char: string): string {
  if (/[ა-ჿ]/.test(char)) return char;
  return ["ǅ", "ǈ", "ǋ", "ǲ"].find((title) => toLower(title) === toLower(char)) ?? toUpper(char);
}

/** Go reads each byte of an incomplete character as U+FFFD. */
export const withValidCharacters = (text: string): string => text.replace(/\p{Cs}/gu, "\ufffd");

function mapped(text: string, pattern: RegExp, map: (found: string) => string): string {
  spend(10 * text.length);
  return withValidCharacters(text).replace(pattern, map);
}

const lower = (text: string): string => mapped(text, /./gsu, toLower);

const isUpper = (char: string): boolean => /\p{Lu}/u.test(char);
const isConnector = (char: string): boolean => /^[-_\p{White_Space}]/u.test(char);

/** Drops one connector before each word, and lowers the capitals that directly follow a word's first capital. */
function pascalCase(text: string): string {
  const start = text.search(/[^-_\p{White_Space}]/u);
  // Sprig repeats the last connector of a text without words.
  if (start < 0) return text + text.slice(-1);
  const words = mapped(text.slice(start), /[-_\p{White_Space}]?[^-_\p{White_Space}]+/gu, (found) => {
    const [first = "", ...rest] = isConnector(found) ? found.slice(1) : found;
    return toUpper(first) + (isUpper(first) ? rest.join("").replace(/^\p{Lu}+/u, lower) : rest.join(""));
  });
  return text.slice(0, start) + words;
}

/** Chinese characters do not count as letters. */
const LETTER = String.raw`(?:(?![\u3400-\u4d85\u4e00-\u9fcc\u{20000}-\u{2b81d}])\p{L})`;
const SMALL = String.raw`(?:(?!\p{Lu})${LETTER})`;
const WORD = new RegExp(
  String.raw`(?<connector>[-_\p{White_Space}]+)|(?<punctuation>\p{P}+)|` +
    String.raw`(?<capital>\p{Lu}${SMALL}+|\p{Lu}+(?!${SMALL}))|(?<small>${SMALL}+)|(?<number>\p{N}+)|` +
    String.raw`(?<other>(?:(?!${LETTER})[^\p{White_Space}\p{N}\p{P}])+)`,
  "gu",
);

/** `HTTPServer2go` becomes `http_server_2go`: a number joins the word before it, unless small letters follow. */
function connected(text: string, sign: string): string {
  spend(50 * text.length);
  const words = Array.from(text.matchAll(WORD), ({ 0: word, groups = {} }) => ({
    word,
    kind: Object.keys(groups).find((name) => groups[name] !== undefined),
  }));
  let isInNumber = false;
  const parts = words.map(({ word, kind }, i) => {
    const before = words[i - 1]?.kind;
    const isBoundary = [before, kind].some((one) => [undefined, "connector", "punctuation"].includes(one));
    const continues = isInNumber && (kind === "small" || kind === "number");
    const isSuffix = kind === "number" && words[i + 1]?.kind !== "small";
    isInNumber = continues || kind === "number";
    if (kind === "connector") return sign.repeat(word.length);
    return (isBoundary || continues || isSuffix ? "" : sign) + (kind === "capital" ? lower(word) : word);
  });
  return parts.join("");
}

export const CASE_FUNCTIONS: Readonly<Record<string, (text: string) => string>> = {
  camelcase: pascalCase,
  kebabcase: (text) => connected(text, "-"),
  lower,
  snakecase: (text) => connected(text, "_"),
  swapcase: (text) =>
    mapped(text, /\P{White_Space}+/gu, (word) =>
      word.replace(/[\p{Lu}\p{Lt}\p{Ll}]/gu, (char, at: number) =>
        /\p{Ll}/u.test(char) ? (at === 0 ? toTitle : toUpper)(char) : toLower(char),
      ),
    ),
  title: (text) => mapped(text, /(?<=^|(?!\w)[\p{ASCII}\p{White_Space}])./gsu, toTitle),
  untitle: (text) => mapped(text, /(?<!\P{White_Space})./gsu, toLower),
  upper: (text) => mapped(text, /./gsu, toUpper),
};

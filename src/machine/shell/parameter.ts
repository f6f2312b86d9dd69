import { ScriptFault } from "./fault";
import type { Change, Variable, Word } from "./script";

/** Parses a word inside the braces. */
type ReadWord = (text: string, quoted: boolean) => Word;

const FORM = /^([A-Za-z_]\w*|\d+|[?#@*$!-])(?:\[((?:[^[\]]|\[[^\]]*\])+)\])?(.*)$/s;

/** Parses the contents of `${…}`. @throws ScriptFault */
export function readParameter(text: string, quoted: boolean, read: ReadWord): Variable {
  const length = /^#./s.test(text);
  const indirect = /^![\w#]/.test(text);
  const found = FORM.exec(length || indirect ? text.slice(1) : text);
  const [, name = "", index, rest = ""] = found ?? [];
  const change = length && rest === "" ? { kind: "length" as const } : changeOf(rest, quoted, read);
  if (found === null || (length && rest !== "") || (rest !== "" && change === undefined))
    throw new ScriptFault({ incomplete: false, message: `\${${text}}: bad substitution` });
  return {
    kind: "variable",
    name,
    quoted,
    ...(index === undefined ? {} : { index: read(index, false) }),
    ...(indirect ? { indirect } : {}),
    ...(change === undefined ? {} : { change }),
  };
}

function changeOf(text: string, quoted: boolean, read: ReadWord): Change | undefined {
  const instead = /^(:?)([-=?+])(.*)$/s.exec(text);
  if (instead !== null) {
    const [, colon, sign = "", word = ""] = instead;
    return { kind: "instead", sign, empty: colon === ":", word: read(word, quoted) };
  }
  const cut = /^(##?|%%?)(.*)$/s.exec(text);
  if (cut !== null) {
    const [, sign = "", pattern = ""] = cut;
    return {
      kind: "cut",
      atEnd: sign.startsWith("%"),
      longest: sign.length > 1,
      pattern: read(pattern, false),
    };
  }
  const replace = /^\/([/#%]?)((?:[^/\\]|\\.)*)(?:\/(.*))?$/s.exec(text);
  if (replace !== null) {
    const [, where, pattern = "", by = ""] = replace;
    return { kind: "replace", where: where as "" | "/", pattern: read(pattern, false), by: read(by, quoted) };
  }
  const slice = /^:([^:]*)(?::(.*))?$/s.exec(text);
  if (slice !== null) {
    const [, from = "", length] = slice;
    return {
      kind: "slice",
      from: read(from, true),
      length: length === undefined ? undefined : read(length, true),
    };
  }
  const letters = /^(\^\^?|,,?)$/.exec(text)?.[1];
  return letters === undefined
    ? undefined
    : { kind: "case", upper: letters.startsWith("^"), every: letters.length > 1 };
}

import { unescaped } from "../../shell/escapes";

const CLASSES: Readonly<Record<string, string>> = {
  lower: "a-z",
  upper: "A-Z",
  digit: "0-9",
  alpha: "A-Za-z",
  alnum: "0-9A-Za-z",
  xdigit: "0-9A-Fa-f",
  space: "\t\n\v\f\r ",
  blank: "\t ",
  punct: "!-/:-@[-`{-~",
  cntrl: "\0-\u001F\u007F",
  print: " -~",
  graph: "!-~",
};

const PIECE = /\[:(\w+):\]|\\(?:[0-7]{1,3}|[^])|[^]/gu;

/** Expands a `tr` set (`a-z`, `[:digit:]`, `\n`) in order. Returns undefined for a reversed range. */
export function letterSet(text: string): readonly string[] | undefined {
  const found: string[] = [];
  const add = (from: string, to: string): boolean => {
    const [low, high] = [from.codePointAt(0) ?? 0, to.codePointAt(0) ?? 0];
    for (let c = low; c <= high; c++) found.push(String.fromCodePoint(c));
    return low <= high;
  };
  const pieces = [...text.matchAll(PIECE)];
  for (let i = 0; i < pieces.length; i++) {
    const [piece = "", name] = pieces[i] ?? [];
    const set = name === undefined ? undefined : CLASSES[name];
    const end = pieces[i + 2]?.[0];
    if (set !== undefined) found.push(...(letterSet(set.replace("\\", "\\\\")) ?? []));
    else if (pieces[i + 1]?.[0] === "-" && end !== undefined) {
      if (!add(unescaped(piece), unescaped(end))) return undefined;
      i += 2;
    } else found.push(...Array.from(unescaped(piece)));
  }
  return found;
}

import type { Task } from "../../kernel/task";
import type { Word } from "../../shell/script";
import { expandBraces } from "./braces";
import { literalPattern, matchFiles } from "./glob";
import { expandParts, type Surroundings, type Value } from "./values";

/** Performs brace, parameter, command and tilde expansion, followed by word splitting and globbing. */
export function* expandWords(words: readonly Word[], at: Surroundings): Task<string[]> {
  const found: string[] = [];
  // Avoid spreading into push(), because the argument limit varies between browsers.
  for (const word of at.braces ? expandBraces(words) : words)
    for (const field of yield* expandWord(word, at)) found.push(field);
  return found;
}

function* expandWord(word: Word, at: Surroundings): Task<string[]> {
  const found: string[] = [];
  let field: Value[] = [];
  const end = (): void => {
    if (field.length === 0) return;
    for (const name of namesOf(field, at)) found.push(name);
    field = [];
  };
  for (const value of yield* expandParts(word, at)) {
    if (value.next) end();
    if (!value.split) {
      field.push(value);
      continue;
    }
    yield* at.work(value.text.length);
    for (const [i, piece] of splitText(value.text, at.variable("IFS") ?? " \t\n").entries()) {
      if (i > 0) end();
      if (piece !== "") field.push({ ...value, text: piece });
    }
  }
  end();
  return found;
}

/** Splits text at IFS characters. A run of whitespace counts as one separator. */
export function splitText(text: string, separators: string): readonly string[] {
  if (separators === "") return [text];
  const pieces: string[] = [];
  let [from, cut] = [0, false];
  for (let i = 0; i < text.length; i++) {
    const c = text.charAt(i);
    const separates = separators.includes(c);
    if (separates && (!cut || !" \t\n".includes(c))) pieces.push(text.slice(from, i));
    if (separates) from = i + 1;
    cut = separates;
  }
  return [...pieces, text.slice(from)];
}

/** Expands a glob. Returns the field unchanged if it is not a pattern or has no matches. */
function namesOf(field: readonly Value[], at: Surroundings): readonly string[] {
  const text = field.length === 1 ? (field[0]?.text ?? "") : field.map((v) => v.text).join("");
  if (at.plain || !field.some((v) => !v.quoted && /[*?[]/.test(v.text))) return [text];
  const pattern = field
    .map((v) => (v.quoted ? literalPattern(v.text) : v.text.replaceAll("\\", "\\\\")))
    .join("");
  const found = matchFiles(pattern, at.cwd, at.files);
  // An unclosed bracket is not a pattern, so the `[` command is preserved.
  return found.length > 0 || (at.drops === true && /[*?]|\[.+\]/.test(text)) ? found : [text];
}

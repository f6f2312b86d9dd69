import type { Task } from "../../kernel/task";
import type { Word } from "../../shell/script";
import { expandBraces } from "./braces";
import { literalPattern, matchFiles } from "./glob";
import { expandParts, type Surroundings, type Value } from "./values";

/** Words to arguments: braces, variables, `$(…)`, `~`, splitting at blanks, names of files. */
export function* expandWords(words: readonly Word[], at: Surroundings): Task<string[]> {
  const found: string[] = [];
  // One by one: a call takes only so many arguments, and how many differs from browser to browser.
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

/** Cuts at separators: of blanks any number is one, others count each. */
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

/** The files that a field names, or the field itself when it is no pattern or nothing matches. */
function namesOf(field: readonly Value[], at: Surroundings): readonly string[] {
  const text = field.length === 1 ? (field[0]?.text ?? "") : field.map((v) => v.text).join("");
  if (at.plain || !field.some((v) => !v.quoted && /[*?[]/.test(v.text))) return [text];
  const pattern = field
    .map((v) => (v.quoted ? literalPattern(v.text) : v.text.replaceAll("\\", "\\\\")))
    .join("");
  const found = matchFiles(pattern, at.cwd, at.files);
  // A bracket that is never closed makes no pattern: `[` is a command.
  return found.length > 0 || (at.drops === true && /[*?]|\[.+\]/.test(text)) ? found : [text];
}

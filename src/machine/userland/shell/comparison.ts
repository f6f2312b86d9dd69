/** Evaluates one condition in `[[ … ]]`, which extends `test` with patterns, arithmetic and variables. */
import { resolvePath } from "../../../shared/text/path";
import type { Task } from "../../kernel/task";
import { evaluateTest } from "../../shell/condition";
import type { Word } from "../../shell/script";
import { itemOf } from "./arrays";
import { matches } from "./glob";
import type { Interpreter } from "./interpreter";
import { readPattern } from "../text/pattern";
import { expandPattern, expandText, placesIn } from "./values";

/** @returns 0 if the condition is true */
export function* comparison(shell: Interpreter, words: readonly Word[]): Task<number> {
  const at = shell.surroundings();
  const right = words.length === 3 ? words[2] : undefined;
  let texts: string[] = [];
  for (const word of words) texts.push(yield* expandText(word, at));
  const [text = "", operator = "", other = ""] = texts;
  yield* at.work(text.length);
  if (text === "-v" && words.length === 2) {
    const [, name = operator, index = "0"] = /^(\w+)\[(.+)\]$/s.exec(operator) ?? [];
    return Number(itemOf(at.array(name), index, placesIn(at)) === undefined);
  }
  if (right !== undefined) {
    if (operator === "=~") return matched(shell, text, other);
    if (["=", "==", "!="].includes(operator))
      return Number(matches(text, yield* expandPattern(right, at)) === (operator === "!="));
    if (/^-(?:eq|ne|[lg][te])$/.test(operator)) {
      const [a, b] = [at.value(text), at.value(other)];
      const wrong = [a, b].find((value) => typeof value === "string");
      if (wrong !== undefined) return shell.reportError("other", `[[: ${wrong}`);
      texts = [String(a), operator, String(b)];
    }
  }
  const result = evaluateTest(texts, (name) => {
    const path = resolvePath(at.cwd, name);
    const stat = at.files.stat(path);
    if (stat === undefined) shell.place.process.reportGap("file", path, shell.place.system.isExec);
    return stat;
  });
  return typeof result === "string" ? shell.reportError("other", result, "", 2) : Number(!result);
}

function matched({ state }: Interpreter, text: string, pattern: string): number {
  const expression = readPattern(pattern, { extended: true });
  if (!expression.ok) return 2;
  const found = expression.value.first(text);
  state.arrays.set("BASH_REMATCH", found?.map(([from, to]) => (from < 0 ? "" : text.slice(from, to))) ?? []);
  return Number(found === undefined);
}

/** Chooses the value that is selected when the editor opens. */
import type { Excerpt } from "../../../../shared/contracts/slides";
import type { WrittenSlide } from "../../../lessons/deck/deck";
import { rowsOf, type Span } from "../deck/edits";
import { wordsOf } from "./differences";
import { actionText, type Draft } from "./draft";

type Word = ReturnType<typeof wordsOf>[number];

/** The value after a field's keys, which occur in the order of its path. */
function valueOf(field: string, words: readonly Word[]): Word | undefined {
  const keys = field.split(".");
  let at = -1;
  for (const [i, key] of keys.entries()) {
    const from = at;
    const found = words.findIndex(({ text }, j) => j > from && text.replace(/^-+/, "") === key);
    if (found < 0 && i === keys.length - 1) return undefined;
    at = Math.max(at, found);
  }
  // As in `kubectl set image`, whose value comes last.
  if (words[at - 1]?.text === "set") return words.at(-1);
  // A mapping stands for its first number.
  const next = words.slice(at + 1, at + 3);
  return next.find(({ text }) => /^\d/.test(text)) ?? next[0];
}

/** The slide's words, from the least to the most prominent. */
function namesOf({ title, steps, notes }: WrittenSlide): readonly ReadonlySet<string>[] {
  const captions = steps.flatMap(({ text }) => (text ? [text.sentence, text.more] : [])).join(" ");
  return [notes, captions, title].map((text) => new Set(text.toLowerCase().match(/\p{L}+/gu)));
}

/**
 * A field that the slide's panel shows: first a quantity, and first one that the slide's words name.
 * Without one, the end of the slide's first action.
 */
export function firstValue(text: string, { script, lines }: Draft, slide: WrittenSlide): Span {
  let offset = 0;
  const offsets = rowsOf(text).map((row) => (offset += row.length + 1) - row.length - 1);
  const actions = [...lines].flatMap(([move, line]) => {
    const from = offsets[line - 1] ?? 0;
    const to = offsets[line - 1 + rowsOf(actionText(move)).length] ?? text.length;
    const words = wordsOf(text.slice(from, to)).map((word) => ({
      ...word,
      from: from + word.from,
      to: from + word.to,
    }));
    return actionText(move) === "" ? [] : { move, words };
  });
  const excerpts = [slide, ...slide.steps].flatMap(({ picture }): readonly Excerpt[] => picture.yaml ?? []);
  const names = namesOf(slide);
  const allWords = actions.flatMap(({ words }) => words);
  const values = excerpts.flatMap(({ name, fields }) =>
    fields.flatMap((field) => {
      const named = actions.filter(({ move }) => actionText(move).includes(name.split("/").at(-1) ?? ""));
      const found = (named.length > 0 ? named : actions).flatMap(({ words }) => valueOf(field, words) ?? []);
      // A later move replaces the value of an earlier one.
      return found.slice(-1).map((word) => {
        const key = allWords[allWords.indexOf(word) - 1]?.text.replace(/^-+/, "") ?? "";
        const isQuantity = /^\d/.test(word.text) && !/port$/i.test(field);
        const keys = [key, ...field.split(".")].map((one) => one.toLowerCase());
        const prominence = names.findLastIndex((set) => keys.some((one) => set.has(one)));
        return { word, rank: prominence + (isQuantity ? names.length + 1 : 0) };
      });
    }),
  );
  const own = actions.find(({ move }) => script.played.includes(move)) ?? actions.at(-1);
  const last = own?.words.findLast((word) => /\d/.test(word.text)) ?? own?.words.at(-1);
  return values.toSorted((a, b) => b.rank - a.rank)[0]?.word ?? last ?? { from: 0, to: 0 };
}

/** Splits text into words, and reduces them to the stems that the indexes compare. */
import { memoize } from "../../../../shared/data/memoize";
import type { SearchMessages } from "../../../i18n/en/search";
import { searchMessages } from "../../../i18n/search";

/** The words of a text, in lowercase and without accents. */
export const wordsOf = (text: string): string[] =>
  text
    .normalize("NFKD")
    .toLowerCase()
    .replaceAll(/\p{M}/gu, "")
    .replaceAll("ß", "ss")
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Follows each name such as NetworkPolicy with its parts. */
export const withNameParts = (text: string): string =>
  text.replaceAll(/\b[A-Z]*[a-z]+[A-Z]\w*/g, (name) => `${name} ${name.replaceAll(/(?=[A-Z][a-z])/g, " ")}`);

/** English and German endings, removed in this order. At least three letters remain. */
const ENDINGS = [
  /(?<=..[^su])s$/,
  /(?<=.{3})(?:ing|ed|ung(?:en)?|en|ure)$|(?<=.{5})(?:ion|er)$/,
  /(?<=.{3})(?:ie|[eiy])$/,
  /(?<=..([bdgmnprt]))\1$/,
];

/** The same for most forms of a word: "policy" and "policies", or "stop" and "stopped". */
export const stemOf = memoize(50_000, (word: string) =>
  ENDINGS.reduce((rest, ending) => rest.replace(ending, ""), word),
);

export interface WordLists {
  readonly questionWords: ReadonlySet<string>;
  /** Includes the question words. */
  readonly fillerWords: ReadonlySet<string>;
  /** Groups of stems. */
  readonly synonyms: readonly (readonly string[])[];
}

const listsOf = memoize(2, ({ questionWords, fillerWords, synonyms }: SearchMessages): WordLists => ({
  questionWords: new Set(wordsOf(questionWords)),
  fillerWords: new Set(wordsOf(`${questionWords} ${fillerWords}`)),
  synonyms: synonyms.map((group) => wordsOf(group).map(stemOf)),
}));

export const wordLists = (): WordLists => listsOf(searchMessages());

/** Drops the filler words, unless nothing else would remain. Then the last word is the subject. */
export function keywordsOf(words: readonly string[]): readonly string[] {
  const keywords = words.filter((word) => !wordLists().fillerWords.has(word));
  return keywords.length > 0 ? keywords : words.slice(-1);
}

/** Equal for two texts that name the same thing. */
export const nameKeyOf = (words: readonly string[]): string => stemOf(keywordsOf(words).join(""));

export const isQuestion = (text: string): boolean =>
  text.includes("?") || wordsOf(text).some((word) => wordLists().questionWords.has(word));

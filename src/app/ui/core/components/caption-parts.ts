import type { CaptionText } from "../../../i18n/captions";

/** Index of `name` as a whole word, or -1. */
export function indexOfWord(name: string, sentence: string): number {
  let at = name === "" ? -1 : sentence.indexOf(name);
  while (at >= 0 && /\w/.test(sentence.charAt(at - 1) + sentence.charAt(at + name.length))) {
    at = sentence.indexOf(name, at + 1);
  }
  return at;
}

/** Splits a sentence around its subject, which is empty if it does not occur. */
export function captionParts({ subject, sentence }: CaptionText): readonly [string, string, string] {
  const at = indexOfWord(subject, sentence);
  return at < 0 ? [sentence, "", ""] : [sentence.slice(0, at), subject, sentence.slice(at + subject.length)];
}

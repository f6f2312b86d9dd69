import type { Entry, Glossary, Word } from "../i18n/en/glossary";

const low = (text: string): string => text.toLowerCase();

/** Returns the entries that contain the query: name matches, then definition matches, each sorted alphabetically. */
export function wordsLike(glossary: Glossary, typed: string): readonly (readonly [Word, Entry])[] {
  const sought = low(typed.trim());
  const entries = (Object.entries(glossary) as [Word, Entry][]).toSorted(([, a], [, b]) =>
    a.name.localeCompare(b.name),
  );
  const isNamed = ([, { name, as = "" }]: readonly [Word, Entry]): boolean =>
    low(`${name}|${as}`).includes(sought);
  return [
    ...entries.filter(isNamed),
    ...entries.filter((entry) => !isNamed(entry) && low(entry[1].says).includes(sought)),
  ];
}

import type { Entry, Glossary, Word } from "../../i18n/en/glossary";

const low = (text: string): string => text.toLowerCase();

/** Returns the entries that contain the query: name matches, then definition matches, each sorted alphabetically. */
export function searchGlossary(glossary: Glossary, typed: string): readonly (readonly [Word, Entry])[] {
  const query = low(typed.trim());
  const entries = (Object.entries(glossary) as [Word, Entry][]).toSorted(([, a], [, b]) =>
    a.name.localeCompare(b.name),
  );
  const matchesName = ([, { name, as = "" }]: readonly [Word, Entry]): boolean =>
    low(`${name}|${as}`).includes(query);
  return [
    ...entries.filter(matchesName),
    ...entries.filter((entry) => !matchesName(entry) && low(entry[1].text).includes(query)),
  ];
}

/** Lists names in a sentence whose length must not grow with the cluster. */
import { compareText } from "../../shared/text/compare";

const MAX_LISTED_NAMES = 3;

const padNumbers = (name: string): string => name.replaceAll(/\d+/g, (digits) => digits.padStart(20, "0"));

/** Puts worker-2 before worker-10. Avoids `localeCompare`, whose first call blocks the page to load a collator. */
const compareNames = (a: string, b: string): number => compareText(padNumbers(a), padNumbers(b));

/**
 * @param and the language's conjunction
 * @returns a function that formats distinct names as "a, b and c", and more of them as "20 nodes"
 */
export const nameList =
  (and: string) =>
  (names: readonly string[], pluralNoun: string): string => {
    const distinct = [...new Set(names)];
    if (distinct.length > MAX_LISTED_NAMES) return `${distinct.length} ${pluralNoun}`;
    if (distinct.length < 2) return distinct[0] ?? "";
    const sorted = distinct.toSorted(compareNames);
    return `${sorted.slice(0, -1).join(", ")} ${and} ${sorted.at(-1)}`;
  };

import type { Language } from "../../../i18n/text";
import { PRODUCTS } from "../../../i18n/products";

const normalize = (text: string): string => text.toLowerCase().replaceAll("-", "");

/** The initials of names such as PersistentVolumeClaim. */
const initials = (text: string): string[] =>
  (text.match(/(?:[A-Z][a-z]+){2,}/g) ?? []).map((name) => normalize(name.replaceAll(/[a-z]/g, "")));

/** Strips an English suffix, so that "policy" finds "policies". */
const stem = (word: string): string => word.replace(/(?<=.{5})(?:ies|y|ing|s)$/, "");

/** True if the text contains every word of the query, ignoring case and hyphens. */
export const matches = (text: string, query: string): boolean =>
  query
    .split(/[\s-]+/)
    .map(normalize)
    .every(
      (word) =>
        normalize(text).includes(stem(word)) ||
        initials(text).some((short) => word === short || word === `${short}s`),
    );

/** Products whose name matches come first. */
export function searchProducts(query: string, language: Language): typeof PRODUCTS {
  const found = PRODUCTS.filter((product) => matches(`${product.name} ${product[language]}`, query));
  return found.toSorted((a, b) => Number(matches(b.name, query)) - Number(matches(a.name, query)));
}

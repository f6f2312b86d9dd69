import type { Language } from "../i18n/text";
import { PRODUCTS } from "../i18n/products";

const normalize = (text: string): string => text.toLowerCase().replaceAll("-", "");

/** Has the text each word of the query? Case and hyphens do not count. */
export const matches = (text: string, query: string): boolean =>
  query.split(/[\s-]+/).every((word) => normalize(text).includes(normalize(word)));

/** Those whose name matches come first. */
export function searchProducts(query: string, language: Language): typeof PRODUCTS {
  const found = PRODUCTS.filter((product) => matches(`${product.name} ${product[language]}`, query));
  return found.toSorted((a, b) => Number(matches(b.name, query)) - Number(matches(a.name, query)));
}

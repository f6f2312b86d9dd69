/** The declarations of all imitated products, by name. They are loaded with Help. */
import { parse } from "yaml";

/** A `product.yaml`. `world/products.test.ts` holds each to this form. */
export interface Product {
  readonly name: string;
  readonly checkedAgainst: "real program" | "documentation" | "memory";
  /** What is modelled and what is not, in each language. */
  readonly en: string;
  readonly de: string;
}

const files = import.meta.glob<string>("../../world/*/product.yaml", {
  eager: true,
  query: "?raw",
  import: "default",
});

export const PRODUCTS: readonly Product[] = Object.values(files)
  .map((text): Product => parse(text))
  .toSorted((a, b) => a.name.localeCompare(b.name, "en"));

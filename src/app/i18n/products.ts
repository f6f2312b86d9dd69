/** The declarations of all imitated products, by name. They are loaded with Help. */
import { parse } from "yaml";

/** Schema of a `product.yaml`, enforced by `world/products.test.ts`. */
export interface Product {
  readonly name: string;
  readonly checkedAgainst: "real program" | "documentation" | "memory";
  /** Scope and limits of the model, per language. */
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

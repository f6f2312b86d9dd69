/** What a product says of itself in its `product.ts`. It is data alone, so the page may read it. */
export interface Product {
  readonly name: string;
  /** The folders of other products whose code it imports. */
  readonly needs?: readonly string[];
  /** What the imitation was held against. */
  readonly checkedAgainst: "real program" | "documentation" | "memory";
  /** What is modelled, and what is not. */
  readonly help: { readonly en: string; readonly de: string };
}

/** The declarations of all imitated products, by name. They are data alone, and are loaded with Help. */
import type { Product } from "../../world/kit/product";

export const PRODUCTS: readonly Product[] = Object.values(
  import.meta.glob<Product>(["../../world/*/product.ts", "!../../world/kit/*"], {
    eager: true,
    import: "PRODUCT",
  }),
).toSorted((a, b) => a.name.localeCompare(b.name, "en"));

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "amicontained",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

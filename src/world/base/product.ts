import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "base",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "vault",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

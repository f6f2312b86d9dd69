import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "sealed-secrets",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "helm",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-patterns",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

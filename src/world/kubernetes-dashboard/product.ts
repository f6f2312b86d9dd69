import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-dashboard",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

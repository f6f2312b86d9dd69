import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "argo-cd",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

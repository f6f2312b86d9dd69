import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "argo-workflows",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

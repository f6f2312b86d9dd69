import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kustomize",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

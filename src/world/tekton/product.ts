import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "tekton",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

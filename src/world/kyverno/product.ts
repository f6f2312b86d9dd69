import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kyverno",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

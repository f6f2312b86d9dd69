import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "calico",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

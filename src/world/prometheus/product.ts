import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "prometheus",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

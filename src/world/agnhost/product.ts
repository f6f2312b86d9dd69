import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "agnhost",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

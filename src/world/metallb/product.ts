import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "metallb",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

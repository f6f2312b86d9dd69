import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "consul",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

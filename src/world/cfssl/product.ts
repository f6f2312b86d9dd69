import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cfssl",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

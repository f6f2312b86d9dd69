import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "krew",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

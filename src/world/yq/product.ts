import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "yq",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

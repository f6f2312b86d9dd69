import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "mongodb",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

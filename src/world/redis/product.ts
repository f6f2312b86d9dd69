import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "redis",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "elastic-stack",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "node-problem-detector",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-up-and-running",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

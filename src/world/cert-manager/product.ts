import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cert-manager",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "bitnami-charts",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

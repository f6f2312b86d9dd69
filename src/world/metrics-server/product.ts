import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "metrics-server",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "flux",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

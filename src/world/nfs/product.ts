import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "nfs",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "stern",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

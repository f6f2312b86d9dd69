import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "jenkins",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

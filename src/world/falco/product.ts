import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "falco",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "docker",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

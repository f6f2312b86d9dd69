import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubectx",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

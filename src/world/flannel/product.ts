import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "flannel",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cilium",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

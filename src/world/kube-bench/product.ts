import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kube-bench",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

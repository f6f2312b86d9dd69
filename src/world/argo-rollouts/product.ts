import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "argo-rollouts",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

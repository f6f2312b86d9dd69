import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cluster-proportional-autoscaler",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

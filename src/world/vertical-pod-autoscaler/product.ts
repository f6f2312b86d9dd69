import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "vertical-pod-autoscaler",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

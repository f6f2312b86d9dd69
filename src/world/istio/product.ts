import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "istio",
  needs: ["envoy"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

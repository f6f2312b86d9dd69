import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-in-action",
  needs: ["envoy", "mongodb"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-docs",
  needs: ["redis"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

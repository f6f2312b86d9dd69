import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "ingress-nginx",
  needs: ["base"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "online-boutique",
  needs: ["redis"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kind",
  needs: ["docker"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

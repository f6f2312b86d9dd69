import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kompose",
  needs: ["docker"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

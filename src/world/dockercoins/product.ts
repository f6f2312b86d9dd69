import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "dockercoins",
  needs: ["redis"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

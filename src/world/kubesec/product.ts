import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubesec",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "linkerd",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

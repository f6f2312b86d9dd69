import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "reloader",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "haproxy",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "stand-ins",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

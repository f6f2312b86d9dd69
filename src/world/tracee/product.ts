import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "tracee",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "weave-net",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

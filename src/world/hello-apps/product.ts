import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "hello-apps",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

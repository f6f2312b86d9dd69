import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "dra-example-driver",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

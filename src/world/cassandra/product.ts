import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "cassandra",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

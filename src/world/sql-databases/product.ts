import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "sql-databases",
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "kubernetes-in-a-month-of-lunches",
  needs: ["base", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

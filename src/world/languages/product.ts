import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "languages",
  needs: ["redis", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

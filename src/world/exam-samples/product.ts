import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "exam-samples",
  needs: ["sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};

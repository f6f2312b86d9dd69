import type { Product } from "../kit/product";

export const PRODUCT: Product = {
  name: "course-samples",
  needs: ["base", "mongodb", "redis", "sql-databases"],
  checkedAgainst: "memory",
  help: { en: "", de: "" },
};
